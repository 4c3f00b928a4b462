// @ts-check
// Installs and builds copies of examples/frontend outside the repository, as its users do.

import { execFile } from "node:child_process";
import { cp, readFile } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { listen, tempDir } from "../support/index.mjs";

export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
export const EXAMPLE = join(ROOT, "examples/frontend");
const COMMAND_TIMEOUT_MS = 300_000;
/** @type {Record<string, string>} */
const CONTENT_TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };

/** Runs a command and returns its output.
 * @param {string} cwd @param {string} command @param {string[]} args @param {Record<string, string>} [env] */
export async function run(cwd, command, args, env) {
  const options = { cwd, env: { ...process.env, ...env }, timeout: COMMAND_TIMEOUT_MS };
  const { stdout } = await promisify(execFile)(command, args, options).catch((error) => {
    throw new Error(`${error.message}${error.stdout}`);
  });
  return stdout;
}

/** Packs the client, and returns the tarball's path. */
export async function packClient() {
  const directory = tempDir();
  return join(directory, (await run(ROOT, "npm", ["pack", "--silent", "--pack-destination", directory])).trim());
}

/** Commits the working tree to a new repository, so that uncommitted changes are tested too, and returns its URL. */
export async function publishRepository() {
  const repository = tempDir();
  await run(repository, "git", ["init", "--quiet", "--bare"]);
  const git = ["--git-dir", repository, "--work-tree", ROOT, "-c", "user.name=test", "-c", "user.email=test@localhost"];
  await run(ROOT, "git", [...git, "add", "--all"]);
  await run(ROOT, "git", [...git, "commit", "--quiet", "--no-gpg-sign", "--message", "Test"]);
  return `git+file://${repository}`;
}

/**
 * Copies the example, installs the client from `source`, checks the types and builds. Returns the copy's directory.
 * @param {string} source @param {Record<string, string>} [env]
 */
export async function buildExample(source, env) {
  const project = tempDir();
  await cp(EXAMPLE, project, { recursive: true, filter: (path) => !["node_modules", "dist"].includes(basename(path)) });
  await run(project, "npm", ["install", "--prefer-offline", `usher-client@${source}`]);
  await run(project, "npm", ["run", "build"], env);
  return project;
}

/** Serves the build of a project on an origin of its own. @param {() => string} projectOf */
export const serveBuild = (projectOf) =>
  listen(async (request, response) => {
    const path = new URL(String(request.url), "http://localhost").pathname.replace(/\/$/, "/index.html");
    const content = await readFile(join(projectOf(), "dist", path)).catch(() => null);
    response.writeHead(content ? 200 : 404, { "content-type": CONTENT_TYPES[extname(path)] ?? "text/plain" });
    response.end(content);
  });
