"""An SMTP server for tests: takes mails of one user, prints each as a line of JSON. Arguments: port, user, password."""
import asyncio
import json
import sys

from aiosmtpd.smtp import SMTP, AuthResult

port, user, password = int(sys.argv[1]), sys.argv[2].encode(), sys.argv[3].encode()


class Handler:
    async def handle_DATA(self, server, session, envelope):
        mail = {"peer": session.peer[1], "from": envelope.mail_from, "to": envelope.rcpt_tos}
        print(json.dumps({**mail, "content": envelope.content.decode()}), flush=True)
        return "250 queued"


def authenticate(server, session, envelope, mechanism, data):
    return AuthResult(success=data.login == user and data.password == password, handled=False)


async def main():
    def session():
        return SMTP(Handler(), authenticator=authenticate, auth_required=True, auth_require_tls=False)

    server = await asyncio.get_running_loop().create_server(session, "127.0.0.1", port)
    print("{}", flush=True)
    await server.serve_forever()


asyncio.run(main())
