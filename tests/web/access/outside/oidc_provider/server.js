// Run an OpenID Connect provider on loopback, and print its address. The argument lists its clients as JSON.
// GET /received returns how the client authenticated itself in the last request for a token.
import { once } from "node:events";
import { createServer } from "node:http";

import Provider from "oidc-provider";

const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");

const issuer = `http://127.0.0.1:${server.address().port}`;
const provider = new Provider(issuer, { clients: JSON.parse(process.argv[2]) });
let received = {};

provider.use(async (context, next) => {
  if (context.path === "/received") {
    context.body = received;
    return;
  }
  await next();
  if (context.oidc?.route === "token") {
    received = { header: context.get("Authorization"), secret_in_body: "client_secret" in context.oidc.body };
  }
});

server.on("request", provider.callback());
console.log(issuer);
