// @ts-check
// Exports the browser's built-in QR code reader, if it has one. With the setting `pages.qr_reader`, the server serves a
// library in place of this file.

/** @type {(new (options: {formats: string[]}) => {detect(picture: ImageData): Promise<{rawValue: string}[]>}) | undefined} */
export const BarcodeDetector = Reflect.get(globalThis, "BarcodeDetector");
