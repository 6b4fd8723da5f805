// The address of a view: #/page/name?parameters
import { withQuery } from "./api.js";

export const href = (page, name, parameters) => withQuery(`#/${page}${name ? `/${encodeURIComponent(name)}` : ""}`, parameters);

export function go(...address) {
  location.hash = href(...address);
}

export function currentRoute() {
  const [, page, name, query] = location.hash.match(/^#?\/?([^/?]*)\/?([^?]*)(.*)/);
  try {
    return { page: page || "overview", name: decodeURIComponent(name), query: Object.fromEntries(new URLSearchParams(query)) };
  } catch {
    return { page, name, query: {} };
  }
}

/** Changes parameters of the current view without a new entry in the history. */
export function setQuery(changes) {
  const { page, name, query } = currentRoute();
  location.replace(href(page, name, { ...query, ...changes }));
}
