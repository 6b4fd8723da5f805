// The commands of a request as a graph, with one column for each level.
import { count, number } from "../format.js";
import { html } from "../preact.js";
import { BOX, Graph } from "./figures.js";

const WHOLE = { commands: 40, rows: 8 };
const PART = { levels: 5, rows: 6 };

const isLarge = (commands) =>
  commands.length > WHOLE.commands ||
  [...Map.groupBy(commands, ({ level }) => level).values()].some((column) => column.length > WHOLE.rows);

/* The levels around one command, and of each level the commands that matter most to it. */
function around(focus, commands) {
  const last = Math.max(...commands.map(({ level }) => level));
  const first = Math.max(0, Math.min(focus.level - Math.floor(PART.levels / 2), last - PART.levels + 1));
  const before = new Set(focus.dependsOn);
  const weight = (command) =>
    (command === focus ? 4 : 0) + (command.notable ? 2 : 0) + (before.has(command.name) || command.dependsOn.includes(focus.name) ? 1 : 0);
  const near = commands.filter(({ level }) => level >= first && level < first + PART.levels);
  const columns = [...Map.groupBy(near, ({ level }) => level).values()];
  const kept = new Set(columns.flatMap((column) => column.toSorted((a, b) => weight(b) - weight(a)).slice(0, PART.rows)));
  return near.filter((command) => kept.has(command));
}

function edge(from, to) {
  const [start, end] = [from.x + BOX.width / 2, to.x - BOX.width / 2];
  return { from, to, broken: !from.done, shape: `M${start},${from.y} C${start + 40},${from.y} ${end - 40},${to.y} ${end},${to.y}` };
}

/**
 * Draws commands, each with `name`, `level`, `dependsOn`, `done`, and the `status`, `faint` and `lines` of its box.
 * With a `focus` among them, only a part of a large graph is drawn, which prefers the `notable` commands.
 */
export function CommandGraph({ commands, focus, onSelect, label = "Commands" }) {
  const shown = focus && isLarge(commands) ? around(focus, commands) : commands;
  const boxes = new Map();
  const pitch = Math.max(...shown.map(({ lines }) => BOX.height(lines))) + 18;
  for (const [level, column] of Map.groupBy(shown, (command) => command.level)) {
    column.forEach((command, row) => {
      boxes.set(command.name, { ...command, x: level * (BOX.width + 60), y: (row - column.length / 2) * pitch });
    });
  }
  const edges = [...boxes.values()].flatMap((to) =>
    to.dependsOn.filter((name) => boxes.has(name)).map((name) => edge(boxes.get(name), to)),
  );
  return html`<${Graph} label=${`${label} and their dependencies`} boxes=${[...boxes.values()]} edges=${edges} selected=${focus?.name} onSelect=${onSelect} />
    ${shown.length < commands.length && html`<p class="note">${number(shown.length)} of ${count(commands.length, "command")}, around ${focus.name}. Choose another one to move there.</p>`}`;
}
