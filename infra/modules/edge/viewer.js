// @ts-check
// A CloudFront Function. It drops what a viewer claims about its own address, and CloudFront then adds the real one.

/** @param {{request: {headers: Record<string, unknown>}}} event */
// oxlint-disable-next-line no-unused-vars -- CloudFront calls it by name
function handler(event) {
  delete event.request.headers["x-forwarded-for"];
  return event.request;
}
