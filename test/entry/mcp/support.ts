/** Connects the SDK's client to `quire mcp`. */
import { PassThrough } from 'node:stream'
import { Client, type Transport } from '@modelcontextprotocol/client'
import {
  StdioClientTransport,
  type StdioServerParameters,
} from '@modelcontextprotocol/client/stdio'
import { StdioServerTransport } from '@modelcontextprotocol/server/stdio'
import { quire } from '../cli/support.ts'

export type Assistant = Awaited<ReturnType<typeof connectClient>>

/** Runs the command in this process. A running device needs its channel published. */
export function connectAssistant(dataDir: string, flags: readonly string[] = [], name?: string) {
  return connectStreams(async (stdin, output) => {
    const onOutput = (text: string) => void output.write(text)
    const { code, stderr } = await quire(['--data-dir', dataDir, 'mcp', ...flags], {
      stdin,
      onOutput,
    })
    if (code !== 0) throw new Error(stderr)
  }, name)
}

/** Starts a program, as an assistant's app does. */
export function spawnAssistant(program: StdioServerParameters, name?: string) {
  return connectClient(new StdioClientTransport(program), async () => undefined, name)
}

export function connectStreams(
  serve: (input: PassThrough, output: PassThrough) => Promise<unknown>,
  name?: string,
) {
  const input = new PassThrough().setMaxListeners(0)
  const output = new PassThrough()
  const served = serve(input, output)
  const end = () => {
    input.end()
    return served
  }
  // The framing is the same in both directions, and only this transport takes streams.
  return connectClient(new StdioServerTransport(output, input), end, name)
}

async function connectClient(
  transport: Transport,
  end: () => Promise<unknown>,
  name = 'Claude Desktop',
) {
  const client = new Client({ name, version: '1.0.0' })
  const protocolErrors: Error[] = []
  client.onerror = (error) => protocolErrors.push(error)
  await client.connect(transport)
  const attempt = async (tool: string, args: object = {}) => {
    const { content, isError = false } = await client.callTool({
      name: tool,
      arguments: { ...args },
    })
    return { isError, text: content.map(({ text }) => text).join('\n') as string }
  }
  const expecting = (isError: boolean) => async (tool: string, args?: object) => {
    const answer = await attempt(tool, args)
    if (answer.isError !== isError) throw new Error(`${tool} answered: ${answer.text}`)
    return answer.text
  }
  return {
    client,
    attempt,
    refusal: expecting(true),
    /** The answer's JSON, with a note's text as `text`. Rejects if the call is refused. */
    async call(tool: string, args?: object) {
      const [head = '', ...rest] = (await expecting(false)(tool, args)).split('\n\n')
      return { ...JSON.parse(head), ...(rest.length > 0 && { text: rest.join('\n\n') }) }
    },
    /** Rejects if the output held anything but the protocol. */
    async close() {
      await end()
      await client.close()
      if (protocolErrors.length > 0) throw protocolErrors[0]
    },
  }
}
