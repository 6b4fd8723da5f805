// The last 15 minutes of a figure, with axes, and the value under the pointer or at the arrow keys.
import { number, time } from "../format.js";
import { html, useState } from "../preact.js";

const WINDOW_MS = 15 * 60_000;
const MOVES = { ArrowLeft: 1, ArrowDown: 1, ArrowRight: -1, ArrowUp: -1, PageDown: 12, PageUp: -12, Home: Infinity, End: -Infinity };

/* The least round number from the peak on whose half is round too. Sizes are round in their binary unit. */
function ceiling(peak, base) {
  if (!(peak > 1)) return 1;
  const unit = base ** Math.floor(Math.log(peak) / Math.log(base));
  const decade = unit * 10 ** Math.floor(Math.log10(peak / unit));
  return decade * [1, 2, 4, 6, 8, 10].find((factor) => factor * decade >= peak);
}

const area = (points, from) => html`<polygon points="${from},1 ${points} 1,1" /><polyline points=${points} />`;

/** A curve without axes, for the cell of a table. */
export function sparkline(samples = []) {
  const values = samples.length > 1 ? samples : [0, 0];
  const peak = Math.max(...values);
  const points = values.map((value, index) => [index / (values.length - 1), 1 - value / (peak || 1)]).join(" ");
  return html`<svg class="curve" viewBox="0 0 1 1" preserveAspectRatio="none" role="img">
    <title>Last 15 minutes, at most ${number(peak)}</title>${area(points, 0)}
  </svg>`;
}

/**
 * Draws one `figure` of `curves`, which are `{ stepMs, endsAt, series }` as REST has them.
 * `unit` follows each value, as in "/s"; `format` writes it, and `base` is 1024 for sizes.
 */
export function Curve({ curves: { stepMs, endsAt, series }, figure, label = figure, unit = "", format = number, base = 10 }) {
  const values = series[figure] ?? [];
  const [chosen, choose] = useState();
  const oldest = Math.max(0, values.length - 1);
  const spanMs = Math.max(WINDOW_MS, oldest * stepMs);
  const top = ceiling(Math.max(...values), base);
  // A point is counted in steps before the newest one.
  const within = (back) => Math.max(0, Math.min(oldest, back));
  const x = (back) => 1 - (back * stepMs) / spanMs;
  const y = (back) => 1 - values[oldest - back] / top;
  const before = (ms) => time(new Date(endsAt) - ms).slice(-8);
  const amount = (value) => `${format(value)}${unit}`;
  const back = within(chosen ?? 0);
  const reading = values.length > 0 ? `${amount(values[oldest - back])} at ${before(back * stepMs)}` : "no values yet";

  function point({ clientX, currentTarget }) {
    const { right, width } = currentTarget.getBoundingClientRect();
    choose(Math.round((((right - clientX) / width) * spanMs) / stepMs));
  }
  function move(event) {
    if (!(event.key in MOVES) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    choose((last) => within(within(last ?? 0) + MOVES[event.key]));
  }
  const leave = ({ currentTarget }) => currentTarget.matches(":focus") || choose();
  const points = values.map((_, index) => [x(oldest - index), y(oldest - index)]).join(" ");
  return html`<div class="chart">
    <ol class="amounts" aria-hidden="true">${[top, top / 2, 0].map((value) => html`<li>${amount(value)}</li>`)}</ol>
    <div class="plot" role="slider" tabindex="0" aria-label="${label}, last 15 minutes" aria-valuemin="0" aria-valuemax=${oldest}
      aria-valuenow=${oldest - back} aria-valuetext=${reading} onPointerMove=${point} onPointerDown=${point} onPointerLeave=${leave}
      onKeyDown=${move} onFocus=${() => choose((last) => last ?? 0)} onBlur=${() => choose()}>
      <svg class="curve" viewBox="0 0 1 1" preserveAspectRatio="none">
        ${values.length > 0 && area(points, x(oldest))}<path d="M0,0H1M0,.5H1M0,1H1" />
        ${chosen !== undefined && values.length > 0 && html`<path class="cursor" d="M${x(back)},0V1" /><path class="dot" d="M${x(back)},${y(back)}h0" />`}
      </svg>
      ${chosen !== undefined && html`<span class="reading" style=${{ left: `${100 * x(back)}%`, translate: `${-100 * x(back)}%` }}>${reading}</span>`}
    </div>
    <ol class="times" aria-hidden="true">${[3, 2, 1, 0].map((thirds) => html`<li>${before((spanMs * thirds) / 3).slice(0, 5)}</li>`)}</ol>
  </div>`;
}
