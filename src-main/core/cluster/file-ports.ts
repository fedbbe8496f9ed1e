import type { HostPorts } from '../ports/host-ports.ts'

/** What the small files in a membership's `identity/` need. */
export type FilePorts = HostPorts<'disk' | 'clock' | 'log'>
