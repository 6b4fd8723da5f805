// Preact with templates in place of JSX. The build copies the libraries to lib/.
import htm from "./lib/htm.module.js";
import { h } from "./lib/preact.module.js";

export * from "./lib/hooks.module.js";
export { render } from "./lib/preact.module.js";
export const html = htm.bind(h);
