// Curves, cards and graphs.
import { number, shortened } from "../format.js";
import { html } from "../preact.js";
import { tone } from "./parts.js";

export const BOX = { width: 180, height: 66 };

export function curve(samples = []) {
  const values = samples.length > 1 ? samples : [0, 0];
  const peak = Math.max(...values);
  const points = values.map((value, index) => [index / (values.length - 1), 1 - value / (peak || 1)]).join(" ");
  return html`<svg class="curve" viewBox="0 0 1 1" preserveAspectRatio="none" role="img">
    <title>Last 15 minutes, at most ${number(peak)}</title>
    <polygon points="0,1 ${points} 1,1" /><polyline points=${points} />
  </svg>`;
}

export const Card = ({ title, value, unit, level, series, children }) => html`<article class="panel padded">
  ${title && html`<h2>${title}</h2>`}
  <p><b class=${level}>${value}</b> ${unit}</p>
  ${series && curve(series)}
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

const box = ({ x, y, name, status, lines }) => html`<g transform="translate(${x} ${y})" class=${tone(status) ?? ""}>
  <title>${[name, ...lines].join("\n")}</title>
  <rect x=${-BOX.width / 2} y=${-BOX.height / 2} ...${BOX} rx="8" />
  <text y="-11" font-weight="600">${shortened(name, 19)}</text>
  ${lines.map((line, index) => html`<text class="note" y=${7 + 16 * index}>${shortened(line, 26)}</text>`)}
</g>`;

/** Draws boxes around their centres `x` and `y`, with edges between them. */
export function Graph({ label, boxes, edges }) {
  const extent = (axis, size) => {
    const centres = boxes.map((item) => item[axis]);
    return [Math.min(...centres) - size / 2 - 16, Math.max(...centres) - Math.min(...centres) + size + 32];
  };
  const [left, width] = extent("x", BOX.width);
  const [top, height] = extent("y", BOX.height);
  return (
    boxes.length > 0 &&
    html`<div class="panel">
    <svg class="graph" role="img" aria-label=${label} width=${width} height=${height} viewBox="${left} ${top} ${width} ${height}">${edges.map(edge)}${boxes.map(box)}</svg>
  </div>`
  );
}
