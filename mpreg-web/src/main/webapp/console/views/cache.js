// Cache regions, their keys, and one entry with its last invalidation.
import { path, request, useResource, withQuery } from "../api.js";
import { bytes, count, duration, list, number, percent, time } from "../format.js";
import { html, useState } from "../preact.js";
import { href, setQuery } from "../route.js";
import { action, choice, field } from "../ui/dialog.js";
import { Card } from "../ui/figures.js";
import { button, facts, link, onSubmit, Resource } from "../ui/parts.js";
import { Payload } from "../ui/payload.js";
import { derived, List, numeric, text } from "../ui/table.js";

export const REGION_COLUMNS = [
  text("Region", "region", (name) => link("cache", name)),
  numeric("Entries", "entries"),
  numeric("Memory", "bytes", bytes),
  numeric("Hits", "hitRate", percent),
  numeric("Reads /s", "requestsPerSecond"),
  numeric("Evicted", "evictions"),
  numeric("Refused", "refusals"),
  numeric("Invalidated", "invalidations"),
  derived("Nodes", (row) => list(row.nodes)),
];

export const Cache = () => html`<h1>Cache</h1>
  <${List} from="regions" filter="Part of a name, or a pattern" columns=${REGION_COLUMNS} empty="No regions" />`;

function Entry({ address }) {
  const [payload, setPayload] = useState(false);
  const view = ({ lastInvalidation: last, ...entry }) => html`<div class="panel padded">
    ${facts({
      Key: entry.key,
      State: `${entry.found ? "cached" : "not cached"} on ${entry.node}`,
      Written: time(entry.createdAt),
      Version: entry.version,
      Hits: entry.hits,
      Size: bytes(entry.bytes),
      "Expires in": duration(entry.ttlLeftMs),
      Cost: duration(entry.costMs),
      Tags: list(entry.tags),
      "Depends on": list(entry.dependsOn),
      "Last invalidation": last && list([last.cause, time(last.at), last.node]),
    })}
    ${entry.payload ? html`<${Payload} payload=${entry.payload} />` : entry.found && button("Show value", () => setPayload(true))}
  </div>`;
  return html`<${Resource} from=${withQuery(address, { payload })}>${view}<//>`;
}

function Settings({ settings }) {
  return (
    settings &&
    html`<div class="panel padded">
      ${facts({
        Mode: settings.mode,
        Policy: settings.policy,
        Limit: list([count(settings.maxEntries, "key"), bytes(settings.maxBytes)]),
        "Time to live": duration(settings.ttlMs),
        "Idle time": duration(settings.maxIdleMs),
        "Refresh after": duration(settings.refreshAfterMs),
        Conflicts: settings.conflict,
        "Without a majority": settings.withoutMajority,
        Guarded: settings.guarded ? "Only one application in the server sees its keys and values" : undefined,
      })}
    </div>`
  );
}

function Figures({ name }) {
  const region = useResource(withQuery("regions", { filter: name, limit: 1000 })).data?.items.find((row) => row.region === name);
  return (
    region &&
    html`<div class="cards">
      <${Card} value=${number(region.entries)} unit="entries">${bytes(region.bytes)} on ${list(region.nodes)}<//>
      <${Card} value=${percent(region.hitRate)} unit="hits">${number(region.requestsPerSecond)} reads a second<//>
      <${Card} value=${number(region.evictions)} unit="evicted">${number(region.refusals)} refused<//>
      <${Card} value=${number(region.invalidations)} unit="invalidated" />
    </div>`
  );
}

export function Region({ name, query: { key } }) {
  const address = path`regions/${name}`;
  const may = useResource(path`me?name=${name}`, 30_000).data?.may ?? [];
  // A user may read a region without the right to list it.
  const settings = useResource(address, 30_000).data;
  if (name.startsWith("mpreg.guarded.")) {
    return html`<h1>${name}</h1>
      <div><${Settings} settings=${settings} /></div>`;
  }
  // A field drops line breaks and outer blanks, which would make the shown key another one.
  const exact = (value) => (value === key?.replace(/[\r\n]/g, "").trim() ? key : value);
  const invalidate = action("Invalidate", {
    question: `Drops the matching entries of ${name} and those that depend on them.`,
    fields: [choice("By", "by", ["key", "tag", "pattern"]), field("Value", "value", { required: true, defaultValue: key })],
    run: async ({ by, value }) =>
      `Invalidated ${count((await request("POST", `${address}/invalidate`, { [by]: by === "key" ? exact(value) : value })).invalidated, "key")}.`,
  });
  return html`<h1>${name}</h1>
    <div><${Figures} name=${name} /></div>
    <form class="bar" onSubmit=${onSubmit(setQuery)}>
      <input type="search" name="key" aria-label="Key" placeholder="Key" defaultValue=${key} /><button>Look up</button>
      ${may.includes("cache-write") && invalidate}
    </form>
    <div>${key && html`<${Entry} key=${key} address=${address + path`/entries/${key}`} />`}</div>
    <div><${Settings} settings=${settings} /></div>
    <${List} title="Keys on this node" from="${address}/entries" filter="Key pattern" ordered
      columns=${[derived("Key", (listed) => html`<a href=${href("cache", name, { key: listed })}>${listed}</a>`)]} />`;
}
