// Runs the tests in console/ in headless Chromium against a secured node. ToolsIT starts it.
// MPREG_CONSOLE_TESTS selects some, such as "shop,backup".
import { readdirSync } from "node:fs";

const SUFFIX = ".browser.mjs";
const others = readdirSync(new URL("console", import.meta.url))
  .filter((file) => file.endsWith(SUFFIX))
  .map((file) => file.slice(0, -SUFFIX.length))
  .filter((subject) => subject !== "shop");

// The shop comes first, because it expects a fresh node.
for (const subject of process.env.MPREG_CONSOLE_TESTS?.split(",") ?? ["shop", ...others.sort()]) {
  await import(`./console/${subject}${SUFFIX}`);
}
