// A service worker for the page's notifications, which Android allows only from a worker. It handles only their clicks.

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  const { url } = event.notification.data;
  event.waitUntil(
    self.clients.matchAll({ type: "window", includeUncontrolled: true }).then((pages) => {
      const page = pages.find((candidate) => candidate.url === url);
      return page ? page.focus() : self.clients.openWindow(url);
    }),
  );
});
