// Cards and graphs.
import { shortened } from "../format.js";
import { html, useEffect, useRef } from "../preact.js";
import { Curve } from "./curve.js";
import { tone } from "./parts.js";

export const BOX = { width: 180, height: (lines) => 34 + 16 * lines.length };

/** A figure; `curve` has the properties of its `Curve`. */
export const Card = ({ title, value, unit, level, curve, children }) => html`<article class="panel padded">
  ${title && html`<h2>${title}</h2>`}
  <p><b class=${level}>${value}</b> ${unit}</p>
  ${curve && html`<${Curve} ...${curve} />`}
  <p class="note">${children}</p>
</article>`;

const edge = ({
  from,
  to,
  label,
  broken,
  shape = `M${from.x},${from.y} L${to.x},${to.y}`,
}) => html`<path d=${shape} class=${broken ? "broken" : ""} />
  <text class="note" x=${(from.x + to.x) / 2} y=${(from.y + to.y) / 2 + 4}>${label}</text>`;

function box({ x, y, name, status, faint, lines }, selected, onSelect) {
  const height = BOX.height(lines);
  const style = [tone(status), faint && "faint", onSelect && "selectable", name === selected && "selected"].filter(Boolean).join(" ");
  return html`<g transform="translate(${x} ${y})" class=${style} onClick=${() => onSelect?.(name)}>
    <title>${[name, ...lines].join("\n")}</title>
    <rect x=${-BOX.width / 2} y=${-height / 2} width=${BOX.width} height=${height} rx="8" />
    <text y=${22 - height / 2} font-weight="600">${shortened(name, 19)}</text>
    ${lines.map((line, index) => html`<text class="note" y=${40 - height / 2 + 16 * index}>${shortened(line, 26)}</text>`)}
  </g>`;
}

/** Draws boxes around their centres `x` and `y`, with edges between them, and scrolls to the `selected` one. */
export function Graph({ label, boxes, edges, selected, onSelect }) {
  const extent = (axis, size) => {
    const centres = boxes.map((item) => item[axis]);
    return [Math.min(...centres) - size / 2 - 16, Math.max(...centres) - Math.min(...centres) + size + 32];
  };
  const [left, width] = extent("x", BOX.width);
  const [top, height] = extent("y", Math.max(...boxes.map(({ lines }) => BOX.height(lines))));
  const panel = useRef();
  useEffect(() => {
    const shown = boxes.find(({ name }) => name === selected);
    if (shown) panel.current.scrollLeft = shown.x - left - panel.current.clientWidth / 2;
  }, [selected]);
  return (
    boxes.length > 0 &&
    html`<div class="panel" ref=${panel}>
    <svg class="graph" role="img" aria-label=${label} width=${width} height=${height} viewBox="${left} ${top} ${width} ${height}">${edges.map(edge)}${boxes.map((item) => box(item, selected, onSelect))}</svg>
  </div>`
  );
}
