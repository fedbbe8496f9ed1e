import type { QueuedAddition, Status } from '../../../src-shared/ipc/status.ts'
import { Machine } from '../joining/machine.ts'

export type Site = 'home' | 'work'

/** What a computer is for. Its successor has the same role. */
export type Role = 'Work' | 'Home' | 'Laptop' | 'Server' | 'Spare' | 'Neighbor'

export interface ShownNote {
  readonly id: string
  readonly body: string
  readonly notebook: string | null
  readonly isTrashed: boolean
  /** Its badge says that a majority has it. */
  readonly isSafe: boolean
}

interface Backup {
  readonly day: number
  readonly disk: Machine['disk']
  readonly notes: readonly ShownNote[]
  readonly status: Status | null
}

/** A machine that stands somewhere, with what was last seen on its screen. */
export class Computer extends Machine {
  readonly role: Role
  site: Site
  /** The last number of its address, at either site. */
  hostNumber: number
  /** Its firewall drops incoming connections. */
  isFirewalled = false
  /** A kill restarts only a computer that is switched on. */
  isOn = false
  status: Status | null = null
  /** The name of the device that is going to add it. */
  awaitedHost: string | null = null
  notes: readonly ShownNote[] = []
  /** Every id that it has had in a group. */
  readonly ids = new Set<string>()
  /** Oldest first. */
  readonly backups: Backup[] = []
  /** The members that it listed until it was last put back from a backup. */
  formerlyListed: readonly Computer[] = []
  /** The address that was last typed here for another computer. */
  readonly typed = new Map<Computer, string>()

  constructor(number: number, role: Role, site: Site) {
    super(number, undefined, `${role} ${number}`)
    this.role = role
    this.site = site
    this.hostNumber = 10 + number
  }

  get id(): string | undefined {
    return this.status?.device.id
  }

  /** The devices that it lists, itself included. */
  get members(): Status['members'] {
    return this.status?.members.filter(({ removed }) => !removed) ?? []
  }

  /** It says that it has to be added again. */
  get isStopped(): boolean {
    const { status } = this
    return status?.device.role === 'removed' || status?.trouble?.includes('new code') === true
  }

  /** The addition that it waits for, with the name of its host. */
  get awaited(): QueuedAddition | undefined {
    const host = this.awaitedHost
    return this.status?.queuedAdditions?.find(
      ({ name, state }) => name === host && state !== 'ended',
    )
  }

  lists({ id }: Computer): boolean {
    return this.members.some((member) => member.id === id)
  }
}
