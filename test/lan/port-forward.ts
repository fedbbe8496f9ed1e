/**
 * port-forward.ts SOCKET PORT: forwards a Unix socket to a loopback port inside a namespace. A Unix socket is a file, so it is
 * reachable from outside.
 */
import { connect, createServer } from 'node:net'

const [path = '', port = ''] = process.argv.slice(2)

createServer((outside) => {
  const inside = connect(Number(port), '127.0.0.1')
  for (const [one, other] of [
    [outside, inside],
    [inside, outside],
  ] as const) {
    one.pipe(other)
    one.on('error', () => other.destroy())
    one.on('close', () => other.destroy())
  }
}).listen(path, () => process.stdout.write('open\n'))
