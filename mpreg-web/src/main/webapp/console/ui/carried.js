// The filter by a carried value, which a page keeps in its query as `with=NAME=VALUE`.
import { html } from "../preact.js";
import { setQuery } from "../route.js";

/** Returns the filter as `{name: value}`, read as the node reads it; undefined without one. */
export function carriedOf(text, prefix = "") {
  const [, name, value] = /^([^=]*)=(.*)$/s.exec(text ?? "") ?? [];
  if (name === undefined) return undefined;
  const short = name
    .trim()
    .toLowerCase()
    .replace(/^mpreg\.carried\./, "");
  return { [prefix + short]: value.trim() };
}

/** Returns the filter if the node can read it. */
export const validFilter = (text) => (/^\s*(mpreg\.carried\.)?[a-z][a-z\d-]{0,31}\s*=\s*\S.{0,255}$/i.test(text ?? "") ? text : undefined);

/** `clears` has the other parts of the query that a new filter ends. */
export const CarriedFilter = ({ text = "", clears }) =>
  html`<label>With <input type="search" name="with" key=${text} defaultValue=${text} placeholder="tenant=acme"
    aria-invalid=${!!text && !validFilter(text)} onChange=${({ target }) => setQuery({ ...clears, with: target.value.trim() })} /></label>
    ${text && !validFilter(text) && html`<b class="bad" role="alert">Not applied: write a name, = and a value</b>`}`;
