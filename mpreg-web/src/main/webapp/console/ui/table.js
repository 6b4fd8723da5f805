// Tables, and lists that the server filters, sorts and pages.
import { withQuery } from "../api.js";
import { number } from "../format.js";
import { html, useRef, useState } from "../preact.js";
import { currentRoute, setQuery } from "../route.js";
import { button, Resource } from "./parts.js";

const TYPING_MS = 200;

/* Columns. `show` gets the value of the field, and the row. */
export const text = (title, field, show = (value) => value) => ({ title, field, show });
export const prose = (...column) => ({ ...text(...column), style: "prose" });
export const numeric = (title, field, show = number) => ({ title, field, show, style: "number" });
export const derived = (title, show, style) => ({ title, show: (_, row) => show(row), style });
export const actions = (show) => derived("", show, "actions");
/** A column that is left out while no row has its field. */
export const sparse = (column) => ({ ...column, sparse: true });

/** `group` returns the heading under which a row stands. */
export function Table({ columns: all, rows, empty = "None", sort, onSort, group }) {
  const columns = all.filter((column) => !column.sparse || rows.some((row) => row[column.field]));
  const heading = ({ title, field, style }) => {
    const [first, second] = style === "number" ? [`-${field}`, field] : [field, `-${field}`];
    const order = field && { [field]: "ascending", [`-${field}`]: "descending" }[sort];
    return html`<th class=${style} aria-sort=${order}>${onSort && field ? button(title, () => onSort(sort === first ? second : first)) : title}</th>`;
  };
  const cells = (row) => columns.map(({ field, show, style }) => html`<td class=${style}>${show(row[field], row)}</td>`);
  const opening = (row, index) =>
    group?.(row) &&
    (index === 0 || group(rows[index - 1]) !== group(row)) &&
    html`<tr><th scope="rowgroup" colspan=${columns.length}>${group(row)}</th></tr>`;
  if (!rows.length) return html`<div class="panel padded note">${empty}</div>`;
  return html`<div class="panel"><table>
    <thead><tr>${columns.map(heading)}</tr></thead>
    <tbody>${rows.map((row, index) => html`${opening(row, index)}<tr>${cells(row)}</tr>`)}</tbody>
  </table></div>`;
}

/** Turns the pages of rows that the browser has whole. Pages count from 0. */
export const Pager = ({ page, last, total, turn }) =>
  last > 0 &&
  html`<p class="bar">
    ${page > 0 && button("Previous", () => turn(page - 1))}${page < last && button("Next", () => turn(page + 1))}
    <span class="note">page ${page + 1} · ${number(total)} in all</span>
  </p>`;

/** A checkbox whose state is a parameter of the page's address. */
export const toggle = (name, label) =>
  html`<label><input type="checkbox" checked=${!!currentRoute().query[name]} onChange=${({ target }) => setQuery({ [name]: target.checked })} /> ${label}</label>`;

/**
 * A list of the REST interface. The page's address keeps its filter and order. `filter` is the hint of the filter
 * field, `ordered` says that the order is fixed, and an `optional` list is hidden while it is empty. `notice` gets
 * each page, and returns what stands above it. `name` tells two lists of one address apart.
 */
export function List({ from, name, title, query, filter, limit = 25, ordered, optional, everyMs, notice, children, ...table }) {
  const id = name ?? from.split("/").at(-1);
  const { [`${id}.filter`]: wanted, [`${id}.sort`]: sort } = currentRoute().query;
  const parameters = { filter: wanted, sort, limit, ...query };
  const firstPage = withQuery(from, parameters);
  const [paging, setPaging] = useState({});
  const cursors = paging[firstPage] ?? [];
  const turn = (label, to) => button(label, () => setPaging({ [firstPage]: to }));
  const typing = useRef();
  const onInput = ({ target }) => {
    clearTimeout(typing.current);
    typing.current = setTimeout(() => target.isConnected && setQuery({ [`${id}.filter`]: target.value.trim() }), TYPING_MS);
  };
  const heading = title && html`<h2>${title}</h2>`;
  const page = ({ items, cursor, total, ...rest }) =>
    (items.length > 0 || !optional) &&
    html`${optional && heading}${notice?.(rest)}
    <${Table} ...${table} empty=${wanted ? "Nothing matches the filter" : table.empty} rows=${items} sort=${sort}
      onSort=${!ordered && ((by) => setQuery({ [`${id}.sort`]: by }))} />
    ${
      (cursor || cursors.length > 0) &&
      html`<p class="bar">
      ${cursors.length > 0 && turn("Previous", cursors.slice(0, -1))}${cursor && turn("Next", [...cursors, cursor])}
      <span class="note">page ${cursors.length + 1}${!ordered && ` · ${number(total)} in all`}</span>
    </p>`
    }`;
  return html`<section aria-label=${title ?? id}>
    ${!optional && heading}
    ${
      (filter || children) &&
      html`<div class="bar">
      ${filter && html`<input type="search" aria-label="Filter ${id}" placeholder=${filter} defaultValue=${wanted} onInput=${onInput} />`}${children}
    </div>`
    }
    <${Resource} from=${withQuery(from, { ...parameters, cursor: cursors.at(-1) })} everyMs=${everyMs}>${page}<//>
  </section>`;
}
