// @ts-check
// Reads QR codes from the camera.

import { button, html } from "../widgets/markup.js";
import { messages } from "./messages/door.messages.js";

/** @typedef {typeof import("../../qr/decode.js").BarcodeDetector} QrReader */

/** The reader is not in the console's bundle, because the setting `pages.qr_reader` replaces it. */
const QR_READER_URL = "/web/qr/decode.js";
const SCAN_EVERY_MS = 120;
/** A code that stays in view counts once. It counts again after this many consecutive frames without a code. */
const EMPTY_FRAMES_BEFORE_RESCAN = 25;

/** Shows the rear camera in `video` and calls `onCode` for each scanned code. Returns a function that stops the camera.
 * @param {QrReader} BarcodeDetector
 * @param {HTMLVideoElement} video
 * @param {(code: string) => Promise<unknown>} onCode
 * @param {() => void} onEnded Called when the stream ends, including when the phone's screen lock stops it
 * @returns {Promise<() => void>} */
async function startScanning(BarcodeDetector, video, onCode, onEnded) {
  const reader = BarcodeDetector && new BarcodeDetector({ formats: ["qr_code"] });
  const stream = await navigator.mediaDevices.getUserMedia({
    video: { facingMode: "environment", width: { ideal: 1280 } },
  });
  Object.assign(video, { muted: true, playsInline: true, autoplay: true, srcObject: stream });
  const canvas = document.createElement("canvas");
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  let [lastCode, misses] = ["", 0];

  async function readFrame() {
    if (video.videoWidth === 0) return "";
    [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
    context.drawImage(video, 0, 0);
    // Ignore a frame that fails to decode; the next one follows shortly.
    const codes = await reader?.detect(context.getImageData(0, 0, canvas.width, canvas.height)).catch(() => []);
    return codes?.[0]?.rawValue ?? "";
  }

  async function scanNextFrame() {
    if (!stream.active) return onEnded();
    const code = await readFrame();
    const isNew = code !== "" && (code !== lastCode || misses >= EMPTY_FRAMES_BEFORE_RESCAN);
    [lastCode, misses] = code ? [code, 0] : [lastCode, misses + 1];
    try {
      if (isNew) await onCode(code);
    } finally {
      setTimeout(scanNextFrame, SCAN_EVERY_MS);
    }
  }

  void scanNextFrame();
  return () => stream.getTracks().forEach((track) => track.stop());
}

/** The camera preview and the button that turns it on. @param {(code: string) => Promise<unknown>} onCode */
export function cameraPanel(onCode) {
  // Staff can still type references if the reader cannot be loaded.
  /** @type {Promise<QrReader>} */
  const reader = import(QR_READER_URL).then(
    ({ BarcodeDetector }) => BarcodeDetector,
    () => undefined,
  );
  const video = /** @type {HTMLVideoElement} */ (html("video", { "aria-hidden": "true", hidden: true }));
  const hint = html("p", { role: "status" });
  let stop = () => {};
  const startButton = button(
    messages.startCamera,
    async () => {
      startButton.hidden = true;
      try {
        stop = await startScanning(await reader, video, onCode, () => {
          [startButton.hidden, video.hidden, hint.textContent] = [false, true, ""];
        });
        // The user left the screen while the browser was asking for camera permission.
        if (!video.isConnected) stop();
        [video.hidden, hint.textContent] = [false, messages.cameraHint];
      } catch {
        startButton.hidden = false;
        hint.textContent = isSecureContext ? messages.noCamera : messages.cameraNeedsHttps;
      }
    },
    { name: "camera" },
  );
  void reader.then((BarcodeDetector) => {
    if (!BarcodeDetector && isSecureContext) [startButton.hidden, hint.textContent] = [true, messages.noQrReader];
  });
  return { node: html("div", { class: "camera" }, video, startButton, hint), stop: () => stop() };
}
