// The addresses of the screens. Each keeps the cluster that the window was opened with.

const OPENED = new URL(location.href);

/** The path under which a proxy serves the page, such as "/status"; else empty. */
export const PREFIX = new URL("..", import.meta.url).pathname.slice(0, -1);

/** Returns the path of one of the page's URLs without the prefix. */
export function pathOf(url) {
  return url.pathname.slice(PREFIX.length) || "/";
}

/** The id of this window's cluster, or null for the first one. */
export const CLUSTER = OPENED.searchParams.get("cluster") || null;

/** Whether this window shows the list of all clusters instead of one. */
export const IS_LIST = pathOf(OPENED) === "/clusters";

/** Whether this window is part of a dashboard or wiki. */
export const IS_FRAMED = OPENED.searchParams.has("frame");

/** Returns an address within the cluster; each value of a list is its own parameter. */
export function address(path, parameters = {}) {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries({ cluster: CLUSTER, ...parameters })) {
    for (const one of [value].flat()) if (one) search.append(name, one);
  }
  const text = search.toString();
  return PREFIX + (text === "" ? path : `${path}?${text}`);
}

/** Returns the address of a component, or of one of its checks. */
export function addressOf(component, check) {
  const path = `/components/${encodeURIComponent(component)}`;
  return address(check ? `${path}/${encodeURIComponent(check)}` : path);
}

/** Returns the address of an incident. */
export function addressOfIncident(id, cluster = CLUSTER) {
  return address(`/incidents/${encodeURIComponent(id)}`, { cluster });
}

/** Tells whether a URL shows the status that this window listens to, and so needs no reload. */
export function hasSameStatus(url) {
  return !IS_LIST && pathOf(url) !== "/clusters" && url.searchParams.get("cluster") === CLUSTER;
}
