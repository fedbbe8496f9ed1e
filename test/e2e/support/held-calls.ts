import type { Page } from '@playwright/test'

/** Holds back these calls of the window. The result lets one of them through from then on. */
export async function holdCalls(
  page: Page,
  calls: readonly string[],
): Promise<(call: string) => void> {
  const held = new Map<string, (() => void)[]>(calls.map((call) => [call, []]))
  await page.routeWebSocket(/./, (socket) => {
    const server = socket.connectToServer()
    socket.onMessage((message) => {
      const queue = held.get(JSON.parse(String(message)).call)
      if (queue === undefined) server.send(message)
      else queue.push(() => server.send(message))
    })
  })
  return (call) => {
    for (const send of held.get(call) ?? []) send()
    held.delete(call)
  }
}
