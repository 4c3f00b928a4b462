// @ts-check
// A stock Django admin behind each proxy block of docs/integrate/gate-proxies.md. `django-trial` installs what it needs
// and runs it.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { browserRequest, documentedPolicy, sitesSetting, startProxy } from "./gate-fixtures.mjs";
import {
  DESKTOP,
  HOUR_S,
  MERCHANT_KEY,
  Service,
  Subprocess,
  closeContexts,
  freePort,
  getJson,
  launchBrowser,
  newContext,
  openPage,
  tempDir,
  waitForScene,
  waitUntil,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const PYTHON = process.env.DJANGO_PYTHON ?? "python3";
const PASSWORD = "a-password-for-the-trial";
const UPLOAD = randomBytes(10 * 1_024 * 1_024);
const UPLOAD_DIR = tempDir();
const ADD_POSTER = "/admin/posters/poster/add/";
/** The shortest visit that a policy allows. */
const MIN_STAY_S = 10;

/**
 * Creates and serves a new Django project. It adds only a model with a file field, because the stock admin has no
 * upload form to test.
 * @param {import("node:test").TestContext} t
 */
async function startDjango(t) {
  const [dir, port] = [tempDir(), await freePort()];
  const options = { cwd: dir, env: { PATH: process.env.PATH ?? "", DJANGO_SUPERUSER_PASSWORD: PASSWORD } };
  const python = (/** @type {string[]} */ ...args) => execFileSync(PYTHON, args, options);
  python("-m", "django", "startproject", "shop", ".");
  python("manage.py", "startapp", "posters");
  appendFileSync(join(dir, "shop/settings.py"), 'INSTALLED_APPS += ["posters"]\n');
  appendFileSync(join(dir, "posters/models.py"), "class Poster(models.Model):\n    file = models.FileField()\n");
  appendFileSync(join(dir, "posters/admin.py"), "from .models import Poster\nadmin.site.register(Poster)\n");
  python("manage.py", "makemigrations");
  python("manage.py", "migrate");
  python("manage.py", "createsuperuser", "--noinput", "--username", "ann", "--email", "ann@shop.example");
  const server = new Subprocess(PYTHON, ["manage.py", "runserver", "--noreload", `127.0.0.1:${port}`], options);
  t.after(() => server.stop("SIGKILL"));
  await server.waitUntil("Django listens", () => browserRequest(`http://localhost:${port}/`).catch(() => null));
  return { dir, port };
}

/** Returns the API path of the queue ticket in the browser's session cookie. @param {Page} page */
async function ticketPath(page) {
  const cookies = (await page.context().cookies(page.url())).filter(({ name }) => name.startsWith("usher_"));
  assert.equal(cookies.length, 1);
  const [opening, ticket] = cookies[0].value.split(".");
  return `${opening}/tickets/${ticket}`;
}

/** Signs in to the Django admin and opens its upload form. @param {Page} page @param {string} origin */
async function signIn(page, origin) {
  await page.goto(origin + ADD_POSTER);
  await page.fill("#id_username", "ann");
  await page.fill("#id_password", PASSWORD);
  await Promise.all([page.waitForURL(origin + ADD_POSTER), page.click("[type=submit]")]);
}

/** Submits the Django admin's upload form. @param {Page} page @param {string} name */
async function submitUpload(page, name) {
  const file = join(UPLOAD_DIR, name);
  writeFileSync(file, UPLOAD);
  await page.setInputFiles("#id_file", file);
  await Promise.all([page.waitForEvent("load"), page.click("[name=_addanother]")]);
}

for (const proxy of ["nginx", "caddy", "traefik"]) {
  test(`a stock Django admin works behind ${proxy}`, async (t) => {
    const [django, port] = [await startDjango(t), await freePort()];
    const [url, www] = [`http://shop.localhost:${port}`, `http://www.shop.localhost:${port}`];
    const site = { name: "shop", url, aliases: [www], cookie_domain: "shop.localhost", opening: "shop" };
    const settings = { ...site, on_failure: "closed" };
    const service = await Service.start((/** @type {string} */ base) => ({
      USHER_GATE__ROOM_URL: base,
      USHER_GATE__SITES: sitesSetting([settings]),
    }));
    t.after(() => service.stop());
    const times = { opens_at: new Date().toISOString(), closes_at: "2099-01-01T00:00:00Z" };
    const policy = { ...documentedPolicy(), capacity: 1 };
    await service.operate("PUT", "shop", { title: "Lumen Cinemas", ...times, policy });
    await waitUntil("the opening is open", async () => (await getJson(service, "shop")).state === "open");
    const upstreams = { usher: Number(new URL(service.base).port), site: django.port };
    t.after(await startProxy({ ...settings, proxy }, upstreams));
    const browser = await launchBrowser();
    t.after(() => browser.close());
    const context = await newContext(browser, DESKTOP);
    const page = await context.newPage();

    const endVisit = (/** @type {string} */ ticket) => service.operate("DELETE", `${ticket}/entry`, {}, MERCHANT_KEY);
    const assertStored = async (/** @type {string} */ name) => {
      assert.match(await page.innerText("body"), /was added successfully/);
      assert.ok(UPLOAD.equals(readFileSync(join(django.dir, name))));
    };

    await t.test("signing in on both hostnames takes one slot", async () => {
      await signIn(page, url);
      const ticket = await ticketPath(page);
      await signIn(page, www);
      assert.equal(await ticketPath(page), ticket);
    });

    await t.test("a 10 MB upload arrives", async () => {
      await submitUpload(page, "during");
      await assertStored("during");
    });

    await t.test("a form posted after the visit was ended starts a new visit", async () => {
      const ticket = await ticketPath(page);
      await endVisit(ticket);
      await service.operate("PATCH", "shop/policy", { stay_for_s: MIN_STAY_S });
      await submitUpload(page, "after-ending");
      await assertStored("after-ending");
      assert.notEqual(await ticketPath(page), ticket);
    });

    await t.test("a form posted after `stay_for_s` starts a new visit", async () => {
      await service.operate("PATCH", "shop/policy", { stay_for_s: HOUR_S });
      const ticket = await ticketPath(page);
      await waitUntil("the visit is over", async () => (await getJson(service, ticket)).state === "spent");
      await submitUpload(page, "after-deadline");
      await assertStored("after-deadline");
    });

    await t.test("a form posted while the site is full is sent again after queueing", async () => {
      await endVisit(await ticketPath(page));
      const other = await newContext(browser, DESKTOP);
      const occupant = await ticketPath(await openPage(other, `${url}/admin/`));
      await submitUpload(page, "after-queueing");
      assert.match(await page.innerText("h1"), /not been sent yet/);
      const [newTab] = await Promise.all([context.waitForEvent("page"), page.click("a")]);
      await waitForScene(newTab, "waiting");
      await endVisit(occupant);
      await newTab.waitForURL(www + ADD_POSTER);
      await page.reload();
      await assertStored("after-queueing");
      await closeContexts(other);
    });
    await closeContexts(context);
  });
}
