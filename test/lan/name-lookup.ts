/** name-lookup.ts NAME PORT: asks for a name by multicast from that port until it is answered, and prints the addresses. */
import { createSocket } from 'node:dgram'
import { decode, encode } from 'dns-packet'
import { localHosts } from '../../src-main/storage/host/local-hosts.ts'

const [name = '', port = ''] = process.argv.slice(2)
const group = '224.0.0.251'
const [own = ''] = localHosts()
const socket = createSocket('udp4')
socket.on('message', (bytes) => {
  const found = (decode(bytes).answers ?? []).filter((answer) => answer.name === name)
  if (found.length === 0) return
  process.stdout.write(found.map(({ data }) => data).join(' '), () => process.exit(0))
})
socket.bind(Number(port), () => {
  socket.setMulticastInterface(own)
  if (port === '5353') socket.addMembership(group, own)
  const query = encode({ type: 'query', id: 1, questions: [{ type: 'A', name }] })
  setInterval(() => socket.send(query, 5353, group), 100)
})
