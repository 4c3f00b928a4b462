// @ts-check
// Decodes an uploaded JSON file. `Blob.text()` would replace the letters of any encoding but UTF-8 without an error.

/** Returns the text of a UTF-8 or UTF-16 file, or null for another encoding, which the command line also refuses.
 * @param {Blob} file */
export async function readJsonText(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  // JSON begins with an ASCII character, so UTF-16 has a byte order mark or a zero byte at the start.
  let encoding = "utf-8";
  if (bytes[0] === 0xff || bytes[1] === 0) encoding = "utf-16le";
  if (bytes[0] === 0xfe || bytes[0] === 0) encoding = "utf-16be";

  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}
