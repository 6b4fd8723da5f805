// The frame of the console: navigation, search and keyboard shortcuts.
import { useResource } from "./api.js";
import { html, render, useErrorBoundary, useLayoutEffect, useState } from "./preact.js";
import { currentRoute, go, href } from "./route.js";
import { Notice, onSubmit } from "./ui/parts.js";
import { Access } from "./views/access.js";
import { Applications } from "./views/applications.js";
import { Backup } from "./views/backup.js";
import { Cache, Region } from "./views/cache.js";
import { Call, Calls } from "./views/calls.js";
import { Clients } from "./views/clients.js";
import { Cluster, Configuration } from "./views/cluster.js";
import { Definitions } from "./views/definitions.js";
import { Events, Timeline } from "./views/events.js";
import { Find } from "./views/find.js";
import { Locks } from "./views/locks.js";
import { Overview } from "./views/overview.js";
import { Queue } from "./views/queue.js";
import { Queues } from "./views/queues.js";
import { Schedule, Schedules } from "./views/schedules.js";
import { Topics } from "./views/topics.js";
import { Workflow, Workflows } from "./views/workflows.js";

/* The menu. A page also opens by `g` and its key. `Item` is its view for one name. */
const GROUPS = {
  Status: [
    { page: "overview", title: "Overview", key: "o", View: Overview },
    { page: "applications", title: "Applications", key: "p", View: Applications },
    { page: "clients", title: "Clients", key: "s", View: Clients },
    { page: "events", title: "Events", key: "e", View: Events, Item: Timeline },
  ],
  Messages: [
    { page: "queues", title: "Queues", key: "q", View: Queues, Item: Queue },
    { page: "topics", title: "Topics", key: "t", View: Topics },
  ],
  Work: [
    { page: "calls", title: "Calls", key: "r", View: Calls, Item: Call },
    { page: "workflows", title: "Workflows", key: "w", View: Workflows, Item: Workflow },
    { page: "schedules", title: "Schedules", key: "h", View: Schedules, Item: Schedule },
  ],
  State: [
    { page: "cache", title: "Cache", key: "c", View: Cache, Item: Region },
    { page: "locks", title: "Locks", key: "l", View: Locks },
  ],
  Admin: [
    { page: "cluster", title: "Cluster", key: "n", View: Cluster, Item: Configuration },
    { page: "definitions", title: "Definitions", key: "d", View: Definitions },
    { page: "backup", title: "Backup", key: "b", View: Backup },
    { page: "access", title: "Access", key: "a", View: Access },
  ],
};
const PAGES = [...Object.values(GROUPS).flat(), { page: "find", title: "Find", View: Find }];
const UNKNOWN = { title: "Not found", View: () => html`<h1>There is no such page</h1>` };

function Page({ route, me }) {
  const { title, View, Item } = PAGES.find(({ page }) => page === route.page) ?? UNKNOWN;
  const [error] = useErrorBoundary((failure) => reportError(failure));
  // Before the first paint, or it could close a dialog that was opened on this page.
  useLayoutEffect(() => {
    document.title = `${route.name || title} · MPREG`;
    document.querySelector("dialog")?.close();
    if (document.activeElement.matches("body, nav a")) document.querySelector("main").focus({ preventScroll: true });
    scrollTo(0, 0);
  }, []);
  if (error) return html`<${Notice}>This page cannot be shown: ${error.message}<//>`;
  return html`${route.name && Item && html`<a href=${href(route.page)}>${title}</a>`}
    <${(route.name && Item) || View} ...${route} me=${me} />`;
}

function Console() {
  const [route, setRoute] = useState(currentRoute);
  const me = useResource("me", 30_000).data ?? { may: [] };
  window.onhashchange = () => setRoute(currentRoute());
  const open = Object.values(GROUPS).find((pages) => pages.some(({ page }) => page === route.page));
  const groups = Object.entries(GROUPS).map(
    ([name, pages]) => html`<a href=${href(pages[0].page)} aria-current=${pages === open ? "true" : null}>${name}</a>`,
  );
  const menu = open?.map(
    ({ page, title, key }) => html`<a href=${href(page)} title="g ${key}" aria-current=${page === route.page ? "page" : null}>${title}</a>`,
  );
  return html`<header>
      <b>MPREG</b>
      <nav aria-label="Groups">${groups}</nav>
      <form role="search" onSubmit=${onSubmit(({ text }) => go("find", text))}>
        <input id="find" name="text" type="search" required aria-label="Find" placeholder="Topic, queue, function, message id   /" />
      </form>
      <small>${me.cluster && `${me.cluster} · ${me.user || "no login"}`}</small>
    </header>
  ${menu && html`<nav class="pages" aria-label="Pages">${menu}</nav>`}
    <main tabindex="-1"><${Page} key=${href(route.page, route.name)} route=${route} me=${me} /></main>`;
}

let previousKey;
addEventListener("keydown", (event) => {
  if (event.key === "Escape" && event.target.id === "find") event.target.blur();
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("input, textarea, select, dialog")) return;
  const target = previousKey === "g" && PAGES.find(({ key }) => key === event.key);
  previousKey = event.key;
  if (target) go(target.page);
  if (event.key === "/") {
    event.preventDefault();
    document.getElementById("find").select();
  }
});

render(html`<${Console} />`, document.getElementById("console"));
