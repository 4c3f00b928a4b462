// @ts-check
// Reads QR codes from the camera.

import { button, html } from "../widgets/markup.js";
import { say } from "../localization/localization.js";
import { BarcodeDetector } from "../../qr/decode.js";

const readsCodes = BarcodeDetector !== undefined;

const LOOK_EVERY_MS = 120;
/** A ticket that stays before the camera is one guest. It counts again when it was away for so many looks. */
const AWAY_LOOKS = 25;

/** Shows the rear camera in `video`, and tells each code that comes before it. Gives what switches it off.
 * @param {HTMLVideoElement} video
 * @param {(code: string) => Promise<unknown>} found
 * @param {() => void} ended also when a phone that is locked takes the camera away
 * @returns {Promise<() => void>}
 */
async function scan(video, found, ended) {
  const reader = BarcodeDetector && new BarcodeDetector({ formats: ["qr_code"] });
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: { ideal: 1280 } } });
  Object.assign(video, { muted: true, playsInline: true, autoplay: true, srcObject: stream });
  const canvas = document.createElement("canvas");
  const picture = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  let [last, away] = ["", 0];

  async function read() {
    if (video.videoWidth === 0) return "";
    [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
    picture.drawImage(video, 0, 0);
    // A picture that cannot be read is followed by the next.
    const codes = await reader?.detect(picture.getImageData(0, 0, canvas.width, canvas.height)).catch(() => []);
    return codes?.[0]?.rawValue ?? "";
  }

  async function look() {
    if (!stream.active) return ended();
    const code = await read();
    const isNew = code !== "" && (code !== last || away >= AWAY_LOOKS);
    [last, away] = code ? [code, 0] : [last, away + 1];
    try {
      if (isNew) await found(code);
    } finally {
      setTimeout(look, LOOK_EVERY_MS);
    }
  }

  void look();
  return () => stream.getTracks().forEach((track) => track.stop());
}

/** The camera's picture with its switch. @param {(code: string) => Promise<unknown>} found */
export function cameraOf(found) {
  const video = /** @type {HTMLVideoElement} */ (html("video", { "aria-hidden": "true", hidden: true }));
  const hint = html("p", { role: "status" });
  let stop = () => {};
  const start = button(say("Switch the camera on", "카메라 켜기"), async () => {
    start.hidden = true;
    try {
      stop = await scan(video, found, () => { [start.hidden, video.hidden, hint.textContent] = [false, true, ""]; });
      // The screen was left while the browser asked.
      if (!video.isConnected) stop();
      [video.hidden, hint.textContent] = [false, say("Hold the ticket’s code before the camera", "티켓의 QR 코드를 비추세요")];
    } catch {
      start.hidden = false;
      hint.textContent = isSecureContext
        ? say("There is no camera, or the browser does not allow it.", "카메라가 없거나 브라우저가 허용하지 않습니다.")
        : say("Browsers allow the camera only over https.", "카메라는 https에서만 쓸 수 있습니다.");
    }
  }, { name: "camera" });
  if (!readsCodes && isSecureContext) {
    start.hidden = true;
    hint.textContent = say("This browser reads no QR codes until pages.qr_reader is set on the server. Type the reference.",
      "서버에 pages.qr_reader를 설정해야 이 브라우저로 QR 코드를 읽을 수 있습니다. 예매 번호를 입력하세요.");
  }
  return { node: html("div", { class: "camera" }, video, start, hint), stop: () => stop() };
}
