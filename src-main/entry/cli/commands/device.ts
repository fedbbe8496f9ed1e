/** `quire status` and `quire device VERB`: the Devices screen on the command line. */

import type { ApiResult } from '../../serve/api-client.ts'
import { type Command, orExit } from '../command.ts'
import { connectIfRunning, connectToRunning } from '../connection.ts'
import {
  addDevice,
  cancelQueued,
  decide,
  idOf,
  importFile,
  invite,
  type Options,
  type Request,
  removeDevice,
  runIfConfirmed,
  setAddress,
  setVoters,
  showCode,
  showStatus,
} from '../device-actions.ts'
import { findingLines, nearbyLines, outboxLines, recoveredLines } from '../device-lines.ts'
import { keyOptions } from '../folder-key.ts'
import { dataNotesFlag } from '../notes.ts'
import {
  addPhone,
  answerPhone,
  listPhones,
  replaceCertificate,
  revokePhone,
} from '../phone-actions.ts'
import { importOptions } from './import.ts'

const queueOption = { '--queue': 'if too few devices are online, let the addition wait for them' }

const mergeOption = {
  '--merge-collections': 'go ahead although the two collections have different names',
}

const confirmOption = {
  '--confirm <name>': 'go ahead; without it, only explains what would happen',
}

type PlainRoute = `GET /v1/${'discovery' | 'doctor' | 'outbox'}`
type Action = (request: Request) => Promise<void>

/** A verb that needs a running device. `example` is what follows the verb. */
function verb(
  usage: string,
  summary: string,
  run: Action,
  { example = '', options }: { example?: string; options?: Command['options'] } = {},
): Command<Options> {
  return {
    usage,
    summary,
    options,
    examples: [`device ${usage.split(' ')[0]} ${example}`],
    run: async (context, args, options) =>
      run({ api: await connectToRunning(context), context, args, options }),
  }
}

function report<Name extends PlainRoute>(
  route: Name,
  lines: (data: ApiResult<Name>) => readonly string[],
) {
  return async ({ api, context }: Request): Promise<void> => {
    const data = (await api.call<PlainRoute>(route)) as ApiResult<Name>
    context.out.result(data, lines(data))
  }
}

/** Prints "Done." for the response of a change. */
function change(send: (request: Request) => Promise<unknown>) {
  return async (request: Request): Promise<void> =>
    request.context.out.result(await send(request), ['Done.'])
}

/** Posts the id of the device that the first argument names. */
function postDevice(route: 'POST /v1/leader' | 'POST /v1/voters'): Action {
  return change(async ({ api, args: [named] }) =>
    api.call(route, {}, { deviceId: await idOf(api, named) }),
  )
}

export const status: Command<Options> = {
  ...verb('status', 'show your devices and whether they are up to date', showStatus),
  options: dataNotesFlag,
  examples: ['status', 'status --json'],
}

const recover: Command<Options> = {
  usage: 'recover',
  summary: 'continue with this device’s notes after the other devices are lost for good',
  details: 'Also works while Quire is stopped.',
  examples: ['device recover --confirm Laptop'],
  options: confirmOption,
  async run(context, _args, { confirm }) {
    const api = await connectIfRunning(context)
    if (api !== null) return runIfConfirmed('recover', api, context, confirm)
    const { recoverStopped } = await context.loadEngine()
    const key = await keyOptions(context)
    const recovered = orExit(await recoverStopped(context.dataDir, confirm, key))
    context.out.result(recovered, recoveredLines(recovered))
  },
}

export const device: Command = {
  usage: 'device',
  summary: 'add, rename and remove devices',
  details: 'Quire must be running. Name a device by its name or id.',
  examples: ['device code --wait', 'device add --address 192.168.1.20:41234 --code 123456'],
  subcommands: [
    { ...status, examples: ['device status'] },
    verb(
      'nearby',
      'list the devices on this network that you can add',
      report('GET /v1/discovery', nearbyLines),
    ),
    verb('code', 'on the new device: show a pairing code', showCode, {
      example: '--wait',
      options: { '--wait': 'show progress until this device has joined' },
    }),
    verb('add', 'on a device in the group: add the device that shows a code', addDevice, {
      example: '--address 192.168.1.20:41234 --code 123456',
      options: {
        '--code <code>': 'the code that the other device shows',
        '--address <host:port>': 'the address that it shows',
        '--ref <ref>': 'its reference from "quire device nearby", in place of --address',
        '--bring': 'also add the notes that the new device already has',
        '--recover':
          'first start a new group, if a copied data folder has left this one without a majority',
        ...queueOption,
        ...mergeOption,
        '--leave-group': 'go ahead although the code takes this device out of its own group',
      },
    }),
    verb(
      'invite',
      'show a code here, for a new device behind a firewall to enter with "add"',
      invite,
      { options: queueOption },
    ),
    verb('cancel <device>', 'cancel an addition that waits for a majority', change(cancelQueued), {
      example: 'Home',
    }),
    verb('welcome', 'accept the device that entered the invitation code', change(decide(true)), {
      options: mergeOption,
    }),
    verb('turn-away', 'decline the device that entered the invitation code', change(decide(false))),
    verb(
      'reach <device> <address>',
      'set the address of a device that can’t be found',
      setAddress,
      { example: 'NAS 192.168.1.20:41234' },
    ),
    verb(
      'rename <device> <name>',
      'rename a device',
      change(async ({ api, args: [named, name = ''] }) =>
        api.call('PATCH /v1/devices/{id}', { id: await idOf(api, named) }, { name }),
      ),
      { example: 'raspberrypi NAS' },
    ),
    verb('remove <device>', 'remove a device from the group permanently', change(removeDevice), {
      example: '"Old laptop"',
      options: { '--by <device>': 'the device that takes over its vote' },
    }),
    verb(
      'leave',
      'remove this device from the group',
      change(async ({ api }) => {
        const { device } = await api.call('GET /v1/status')
        return api.call('DELETE /v1/devices/{id}', { id: device.id })
      }),
    ),
    verb('lead <device>', 'make a device the leader', postDevice('POST /v1/leader'), {
      example: 'NAS',
    }),
    verb(
      'vote <device>',
      'make a device a voter, in place of one that you did not choose',
      postDevice('POST /v1/voters'),
      { example: 'NAS' },
    ),
    verb('voters <count>', 'set how many devices vote: 3, 5 or all', change(setVoters), {
      example: '5',
    }),
    verb(
      'doctor',
      'troubleshoot the connection to your other devices',
      report('GET /v1/doctor', findingLines),
    ),
    verb(
      'outbox',
      'list the notes with edits that haven’t synced',
      report('GET /v1/outbox', outboxLines),
    ),
    verb('phone', 'add a phone: show a QR code, then a pairing code', addPhone, {
      options: {
        '--compared': 'the phone’s settings show the same fingerprint; do not ask',
        '--proxy <url>': 'the address of your own HTTPS proxy, or "none"',
        '--port <port>': 'the port for phones; it is kept',
        '--host <address>': 'the IP address to listen on; it is kept',
      },
    }),
    verb('phone-welcome', 'accept the phone that entered the code', answerPhone(true)),
    verb('phone-turn-away', 'decline the phone that entered the code', answerPhone(false)),
    verb('phones', 'list this device’s phones with their last contact', listPhones),
    verb('phone-revoke <phone>', 'stop syncing with a phone; it keeps its notes', revokePhone, {
      example: '"Old phone"',
    }),
    verb('phone-certificate', 'make a new certificate; phones stay paired', replaceCertificate, {
      options: { '--replace': 'go ahead; without it, only explains what would happen' },
    }),
    verb(
      'phone-off',
      'stop listening for phones; "phone" turns it on again',
      change(({ api }) => api.call('DELETE /v1/phones')),
    ),
    verb('import <file>', 'import a file into the running device', importFile, {
      example: 'Travel.enex',
      options: importOptions,
    }),
    recover,
    verb(
      'erase',
      'delete all notes from this device after it was removed',
      ({ api, context, options }) => runIfConfirmed('erase', api, context, options.confirm),
      { example: '--confirm Laptop', options: confirmOption },
    ),
  ],
}
