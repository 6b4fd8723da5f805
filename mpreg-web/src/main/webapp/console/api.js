// Requests to the REST interface, and polling.
import { parseReply } from "./json.js";
import { useEffect, useState } from "./preact.js";

const POLL_MS = 2000;
const STALE_MS = 10_000;
const PLAIN_NAME = /^(?!\.+$)[\p{L}\p{M}\p{N}_.@:+=-]+$/u;
/* The parameter for a name is the singular of its collection, except for these. */
const PARAMETERS = { entries: "key", calls: "id" };
const base = location.origin + new URL("../api/v1/", import.meta.url).pathname;

/** A template tag that percent-encodes the names in a path. */
export const path = (parts, ...names) => String.raw(parts, ...names.map(encodeURIComponent));

/** Appends the parameters that have a value. */
export function withQuery(address, parameters = {}) {
  const query = String(new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)));
  return query ? `${address}?${query}` : address;
}

/* Moves a name into the query if the browser, a proxy or the server could read it as another path. */
function withSafeNames(address) {
  const [route, query] = address.split("?");
  const parameters = new URLSearchParams(query);
  const segments = route.split("/").map((segment, index, all) => {
    const name = decodeURIComponent(segment);
    if (PLAIN_NAME.test(name)) return segment;
    parameters.set(PARAMETERS[all[index - 1]] ?? all[index - 1].slice(0, -1), name);
    return "-";
  });
  return segments.join("/") + (parameters.size > 0 ? `?${parameters}` : "");
}

/** Resolves to the reply, with its `etag`. A body that is a string is sent as it is. */
export const request = (method, address, body, headers) =>
  exchange(address, {
    method,
    headers: { ...(body && { "Content-Type": "application/json" }), ...headers },
    body: typeof body === "object" ? JSON.stringify(body) : body,
    cache: "no-store",
    signal: AbortSignal.timeout(60_000),
  });

async function exchange(address, options) {
  const response = await fetch(base + withSafeNames(address), options).catch(() => Promise.reject(new Error("The node does not answer.")));
  const reply = await response
    .text()
    .then(parseReply)
    .catch(() => null);
  if (!response.ok || !reply) {
    throw new Error(reply?.code ? `${reply.detail ?? reply.message} (${reply.code})` : `The server answered with HTTP ${response.status}.`);
  }
  return { ...reply, etag: response.headers.get("ETag") };
}

/** The URL of a resource, for a download. */
export const address = (resource) => base + resource;

/** Posts a part of a file, and resolves to the reply, which may take any time. */
export const upload = (address, part) => exchange(address, { method: "POST", body: part });

/** Reloads all resources on the page. */
export const refresh = () => dispatchEvent(new Event("refresh"));

/** Polls an address while the tab is visible; returns `{ data, error, stale }`. The last data outlive an error. */
export function useResource(address, everyMs = POLL_MS) {
  const [state, setState] = useState({});
  useEffect(() => {
    if (!address) return;
    let latest = 0;
    let next;
    let ageing;
    async function load() {
      clearTimeout(next);
      const own = ++latest;
      const outcome = await request("GET", address).then(
        (data) => ({ data }),
        (error) => ({ error }),
      );
      if (own !== latest) return;
      setState((old) => ({ ...(outcome.error && old.address === address && old), ...outcome, address }));
      if (outcome.data) {
        clearTimeout(ageing);
        ageing = setTimeout(() => setState((old) => ({ ...old, stale: true })), STALE_MS);
      }
      if (!document.hidden) next = setTimeout(load, everyMs);
    }
    const listening = new AbortController();
    for (const type of ["refresh", "visibilitychange"]) addEventListener(type, load, { signal: listening.signal });
    load();
    return () => {
      latest++;
      listening.abort();
      clearTimeout(next);
      clearTimeout(ageing);
    };
  }, [address, everyMs]);
  return state;
}
