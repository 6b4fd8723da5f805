// The browser that the tests of the console share, logged in as an administrator. After each test it checks for errors and injected markup.
import assert from "node:assert/strict";
import { after, afterEach } from "node:test";
import { chromium } from "playwright-core";

const [executablePath, , pictures] = process.argv.slice(2);
export const [, origin, , viewerAuthorization] = process.argv.slice(2);
export const MARKUP = "<img src=x onerror=alert(1)>";
const WIDE = { width: 1240, height: 800 };
const browser = await chromium.launch({ executablePath, args: ["--disable-gpu", "--disable-quic"] });
const faults = [];

export async function open(credentials, address = "") {
  const opened = await browser.newPage({ viewport: WIDE, ignoreHTTPSErrors: true, ...credentials });
  opened.on("pageerror", (error) => faults.push(error.stack));
  opened.on("console", (line) => /Content Security Policy/.test(line.text()) && faults.push(line.text()));
  opened.on("request", (request) => request.url().startsWith(origin) || faults.push(`external request: ${request.url()}`));
  await opened.goto(`${origin}/mpreg/#/${address}`);
  return opened;
}

// MPREG_CONSOLE_LOGIN names another administrator, as user:password.
const [username, password] = (process.env.MPREG_CONSOLE_LOGIN ?? "ann:ann-secret").split(/:(.*)/);
// Requests that a test makes beside the page do not answer the challenge of every server.
export const ADMINISTRATOR = { httpCredentials: { username, password, send: "always" } };
export const page = await open(ADMINISTRATOR);
export const dialog = page.getByRole("dialog");
export const see = (text, within = page) => within.getByText(text).filter({ visible: true }).first().waitFor();
export const gone = (elements) => elements.first().waitFor({ state: "detached" });
export const press = (name, within = page) => within.getByRole("button", { name, exact: true }).first().click();
export const row = (text) => page.getByRole("row").filter({ hasText: text });

/** Goes to an address, and waits for the next frame, in which the page before is gone. */
export async function visit(address) {
  await page.goto(`${origin}/mpreg/#/${address}`);
  await page.evaluate(() => new Promise((painted) => setTimeout(() => requestAnimationFrame(painted))));
}

/** Saves the page at two widths, and fails if it scrolls sideways. */
export async function photograph(name) {
  for (const [width, colorScheme] of [
    [390, "dark"],
    [WIDE.width, "light"],
  ]) {
    await page.setViewportSize({ ...WIDE, width });
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: `${pictures}/${name}-${width}.png`, fullPage: true, caret: "initial" });
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
  }
}

after(() => browser.close());
afterEach(async () => {
  assert.deepEqual(faults.splice(0), []);
  assert.equal(await page.locator("img").count(), 0, "what users sent became markup");
});
