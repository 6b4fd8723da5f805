// The lint compiles this use of the package's types, and fails if a marked line has no error.
import { connect, type Delivery, MpregError } from "../../main/npm/mpreg.js";

const mpreg = await connect("ws://localhost:9080/mpreg/ws", { user: "bob", password: "secret", compatibility: "0.5" });
await mpreg.consume("invoices", (delivery: Delivery) => delivery.ack());
await mpreg.register("prices.total", ({ args }) => args.length, { exported: true });
const delivered: boolean = await mpreg.workflow("order-17").signal("paid", { amount: 40 }, { signalId: "payment-3" });
await mpreg.send("invoices", { delivered }).catch((error) => error instanceof MpregError && error.code);

// The socket of the package ws has only a part of the browser's interface.
declare const Socket: new (address: string | URL, protocols?: string | string[]) => { close(): void };
await connect("ws://localhost:9080/mpreg/ws", { WebSocket: Socket });

// @ts-expect-error an edition that does not exist
await connect(undefined, { compatibility: "9" });
// @ts-expect-error a signal without its name
await mpreg.workflow("order-17").signal();
