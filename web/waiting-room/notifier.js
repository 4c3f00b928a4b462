// Shows the page's notifications: on Android only a worker may. It does nothing else.

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  const { url } = event.notification.data;
  event.waitUntil(self.clients.matchAll({ type: "window", includeUncontrolled: true }).then((pages) => {
    const page = pages.find((candidate) => candidate.url === url);
    return page ? page.focus() : self.clients.openWindow(url);
  }));
});
