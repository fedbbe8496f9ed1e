import type { Machine } from './machine.ts'

/** A temporary fault. `begin` returns the function that ends it. */
export interface Fault {
  readonly name: string
  /** From when on it is right until all must have the same again, and from when on they must have found each other. */
  readonly linkedMsMax: number
  begin(at: Situation): Promise<() => Promise<unknown>>
}

interface Situation {
  readonly machines: readonly Machine[]
  readonly leader: Machine
  /** Not the leader. */
  readonly other: Machine
}

const convergedMsMax = 10_000
/** A device that was killed and runs again. */
const restartedMsMax = 5_000

function others(machines: readonly Machine[], of: Machine): readonly Machine[] {
  return machines.filter((each) => each !== of)
}

/** Partitions the machines, so that no part can reach another. */
function split(parts: readonly (readonly Machine[])[]): () => Promise<unknown> {
  const all = parts.flat()
  for (const part of parts) {
    for (const machine of part) machine.deafTo(all.filter((each) => !part.includes(each)))
  }
  return heal(all)
}

function heal(machines: readonly Machine[]): () => Promise<unknown> {
  return async () => {
    for (const { lan, at } of machines) lan.block(at)
  }
}

function deaf(name: string, who: 'leader' | 'other'): Fault {
  return {
    name,
    linkedMsMax: convergedMsMax,
    begin: async (at) => {
      at[who].deafTo(others(at.machines, at[who]))
      return heal([at[who]])
    },
  }
}

function cable(name: string, who: 'leader' | 'other'): Fault {
  return {
    name,
    linkedMsMax: convergedMsMax,
    begin: async (at) => {
      const machine = at[who]
      machine.lan.cable(machine.at, false)
      return async () => machine.lan.cable(machine.at, true)
    },
  }
}

function moved(name: string, who: 'leader' | 'other'): Fault {
  return {
    name,
    linkedMsMax: convergedMsMax,
    begin: async (at) => {
      const machine = at[who]
      machine.lan.cable(machine.at, false)
      return async () => {
        machine.lan.cable(machine.at, true)
        machine.move()
      }
    },
  }
}

function killed(name: string, who: 'leader' | 'other'): Fault {
  return {
    name,
    linkedMsMax: restartedMsMax,
    begin: async (at) => {
      await at[who].device.end('SIGKILL')
      return () => at[who].device.start()
    },
  }
}

export const faults: readonly Fault[] = [
  deaf('one way: the leader hears nobody', 'leader'),
  {
    name: 'split: the leader alone',
    linkedMsMax: convergedMsMax,
    begin: async ({ machines, leader }) => split([[leader], others(machines, leader)]),
  },
  cable('cable of the leader pulled', 'leader'),
  moved('another device comes back at a new address', 'other'),
  killed('the leader killed', 'leader'),
  {
    name: 'a third of all packets lost',
    linkedMsMax: convergedMsMax,
    begin: async ({ machines }) => {
      for (const { lan, at } of machines) lan.block(at, 'numgen random mod 100 < 30 drop')
      return heal(machines)
    },
  },
  {
    name: 'everybody comes back at a new address',
    linkedMsMax: convergedMsMax,
    begin: async ({ machines }) => {
      for (const { lan, at } of machines) lan.cable(at, false)
      return async () => {
        for (const machine of machines) {
          machine.lan.cable(machine.at, true)
          machine.move()
        }
      }
    },
  },
  deaf('one way: another device hears nobody', 'other'),
  {
    name: 'split: everybody alone',
    linkedMsMax: convergedMsMax,
    begin: async ({ machines }) => split(machines.map((machine) => [machine])),
  },
  moved('the leader comes back at a new address', 'leader'),
  cable('cable of another device pulled', 'other'),
  {
    name: 'the leader asleep',
    linkedMsMax: convergedMsMax,
    begin: async ({ leader }) => {
      leader.device.signal('SIGSTOP')
      return async () => leader.device.signal('SIGCONT')
    },
  },
  killed('another device killed', 'other'),
  {
    name: 'split: in two halves',
    linkedMsMax: convergedMsMax,
    begin: async ({ machines }) => split([machines.slice(0, 2), machines.slice(2)]),
  },
  {
    name: 'all killed at once',
    linkedMsMax: restartedMsMax,
    begin: async ({ machines }) => {
      await Promise.all(machines.map(({ device }) => device.end('SIGKILL')))
      return () => Promise.all(machines.map(({ device }) => device.start()))
    },
  },
]
