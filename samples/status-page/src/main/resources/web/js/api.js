// Sends requests, only ever to the server that this page came from.

import { address } from "./address.js";

const TIMEOUT_MILLIS = 5000; // a browser that has no connection left lets requests wait forever

export const LOGIN_EXPIRED = "Your login has expired. Reload the page to sign in";

let token = null;

/** Returns the JSON at a path below /api/v1/, or throws an error with what the server says of it. */
export async function get(path, parameters) {
  return ask(address(`/api/v1/${path}`, parameters), { cache: "no-store" });
}

/** Sends a change; the token proves that it comes from this page. */
export async function send(method, path, body) {
  const wasKnown = token !== null;
  token ??= (await get("session")).token;
  try {
    return await ask(address(`/api/v1/${path}`), {
      method,
      headers: { "X-Panopticon-Token": token, ...(body ? { "Content-Type": "application/json" } : {}) },
      body: body ? JSON.stringify(body) : undefined,
    });
  } catch (refused) {
    if (refused.code !== 403) throw refused;
    token = null; // a server that was started anew has a new one
    if (wasKnown) return send(method, path, body);
    throw refused;
  }
}

async function ask(url, request) {
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
    return await read(await fetch(url, { ...request, redirect: "manual", signal }));
  } catch (broken) {
    if (broken.name === "TimeoutError")
      throw unanswered(`The server did not answer within ${TIMEOUT_MILLIS / 1000} s`);
    if (broken instanceof TypeError) throw unanswered("The server cannot be reached");
    throw broken;
  }
}

/** Whether a change was made is open where the answer to it is missing. */
function unanswered(text) {
  return Object.assign(new Error(text), { isOpen: true });
}

/** A proxy that wants a new login redirects to it, or refuses with a page of its own. */
function needsLogin({ type, status, headers }) {
  const isJson = headers.get("Content-Type")?.includes("json");
  return type === "opaqueredirect" || status === 401 || (status === 403 && !isJson);
}

async function read(reply) {
  if (needsLogin(reply)) throw Object.assign(new Error(LOGIN_EXPIRED), { code: 401 });
  const text = await reply.text();
  let json = null;
  try {
    json = text === "" ? null : JSON.parse(text);
  } catch {
    throw new Error(`The server's response is not JSON (${reply.status})`);
  }
  if (!reply.ok)
    throw Object.assign(new Error(json?.error ?? `The server answered ${reply.status}`), {
      code: reply.status,
    });
  return json;
}

/** Says why a change was not confirmed. */
export function failure(broken) {
  return `${broken.isOpen ? "The outcome is unknown" : "Failed"}: ${broken.message}`;
}
