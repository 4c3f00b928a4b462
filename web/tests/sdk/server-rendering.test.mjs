// @ts-check
// Renders the manual's framework bindings with React's, Vue's and Svelte's own server renderers.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { createElement, useSyncExternalStore } from "react";
import { renderToString as renderReact } from "react-dom/server";
import { compile } from "svelte/compiler";
import { render as renderSvelte } from "svelte/server";
import * as vue from "vue";
import { renderToString as renderVue } from "vue/server-renderer";
import { createSeats } from "../../../client/browser.js";
import { interceptFetch, openQueue, phaseIs, startService } from "./sdk-fixtures.mjs";

const service = await startService();
const manual = readFileSync(new URL("../../../docs/integrate/sdk.md", import.meta.url), "utf8");

/** The binding in the manual's table. @param {string} framework */
const bindingOf = (framework) => String(manual.match(new RegExp(`^\\| ${framework} \\| \`(.+)\` \\|$`, "m"))?.[1]);
/** @param {string} source */
const importSource = (source) => import(`data:text/javascript,${encodeURIComponent(source)}`);
/** Runs a binding with `scope` as its variables, and returns its `state`. @param {string} framework @param {object} scope */
async function compileBinding(framework, scope) {
  const source = `export default (queue, { ${Object.keys(scope)} }) => { ${bindingOf(framework)}; return state; }`;
  const { default: bind } = await importSource(source);
  return (/** @type {unknown} */ store) => bind(store, scope);
}

/** Each renders a store's `field` to HTML. @type {Record<string, (store: unknown, field: string) => Promise<string>>} */
const RENDERERS = {
  async React(store, field) {
    const useStore = await compileBinding("React", { useSyncExternalStore });
    return renderReact(createElement(() => createElement("p", null, String(useStore(store)[field]))));
  },
  async Vue(store, field) {
    const { shallowRef, onMounted, onUnmounted } = vue;
    const useStore = await compileBinding("Vue", { shallowRef, onMounted, onUnmounted });
    const setup = () => {
      const state = useStore(store);
      return () => vue.h("p", String(state.value[field]));
    };
    return renderVue(vue.createSSRApp({ setup }));
  },
  async Svelte(store, field) {
    const component = `<script>let { queue } = $props();</script><p>{${bindingOf("Svelte")}.${field}}</p>`;
    const { code } = compile(component, { generate: "server" }).js;
    const resolved = code.replace(/'(svelte[^']*)'/g, (_, name) => `'${import.meta.resolve(name)}'`);
    return renderSvelte((await importSource(resolved)).default, { props: { queue: store } }).body;
  },
};

for (const [framework, render] of Object.entries(RENDERERS)) {
  test(`${framework} renders the loading state on a server, and no request is sent`, async (t) => {
    const requests = interceptFetch(t, (_, send) => send());
    const queue = openQueue(t, { baseUrl: service.base, opening: "rendered" });
    assert.match(await render(queue, "phase"), /<p>loading<\/p>/);
    assert.match(await render(createSeats(queue), "seatsAllowed"), /<p>0<\/p>/);

    // A program that stays subscribed starts later than the rendered queue would have, and does load.
    await phaseIs(openQueue(t, { baseUrl: service.base, opening: await service.schedule() }), "outside");
    const urls = requests.calls.map(({ arguments: [url] }) => String(url));
    assert.deepEqual(
      urls.filter((url) => url.includes("/rendered")),
      [],
    );
  });
}

test("the server snapshot is what a new store starts with, and stays so for hydration", async (t) => {
  const queue = openQueue(t, { baseUrl: service.base, opening: await service.schedule() });
  const stores = [queue, createSeats(queue)];
  const initial = stores.map((store) => store.getSnapshot());
  await phaseIs(queue, "outside");
  assert.deepEqual(
    stores.map((store) => store.getServerSnapshot()),
    initial,
  );
});
