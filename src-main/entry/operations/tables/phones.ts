/** Adding and managing phones. */

import { isIP } from 'node:net'
import { z } from 'zod'
import { phonesState } from '../../../../src-shared/ipc/phones.ts'
import { boolean, int, string } from '../../../../src-shared/ipc/public-schema.ts'
import { call, fallible, nothing } from '../operation.ts'
import { deviceParams, newName, oneDevice } from './devices.ts'

const urlLengthMax = 256

/** The app must be at the root, where its service worker is. */
function isHttpsOrigin(text: string): boolean {
  const url = URL.parse(text)
  return url?.protocol === 'https:' && url.href === `${url.origin}/`
}

const listenerOptions = z.strictObject({
  proxy: string
    .max(urlLengthMax)
    .refine(isHttpsOrigin, 'expected an address like https://notes.example.org, without a path')
    .nullable()
    .optional(),
  port: int.min(0).max(65_535).optional(),
  host: string
    .refine((text) => isIP(text) !== 0, 'expected an IP address of this machine')
    .nullable()
    .optional(),
})

const onePort = z.strictObject({ port: int.min(1).max(65_535) })

const state = { output: phonesState }

export const phoneOperations = [
  call('phones/get', nothing, (_, { phones }) => phones.state()).route(
    'GET /v1/phones',
    'List the phones, and read the state of adding one',
    state,
  ),
  call('phones/port', nothing, (_, { phones }) => phones.port()),
  fallible('phones/set-port', onePort, ({ port }, { phones }) => phones.setPort(port)),
  fallible('phones/off', nothing, (_, { phones }) => phones.turnOff()).route(
    'DELETE /v1/phones',
    'Stop listening for phones',
    state,
  ),
  fallible('phones/invite', listenerOptions, ({ proxy, ...options }, { phones }) =>
    phones.invite({ ...options, proxy: proxy && new URL(proxy).origin }),
  ).route('POST /v1/phones/invitation', 'Listen for phones, and show a code for a new one', {
    ...state,
    isCreated: true,
  }),
  call('phones/cancel', nothing, (_, { phones }) => phones.cancel()).route(
    'DELETE /v1/phones/invitation',
    'Cancel the code for a phone',
    state,
  ),
  call('phones/confirm', z.strictObject({ accept: boolean }), ({ accept }, { phones }) =>
    phones.confirm(accept),
  ).route('POST /v1/phones/answer', 'Accept or decline the phone that has sent the code', state),
  fallible('phones/replace-certificate', nothing, (_, { phones }) =>
    phones.replaceCertificate(),
  ).route(
    'POST /v1/phones/certificate',
    'Make a new root certificate, which every phone must install',
    state,
  ),
  fallible('phones/rename', newName, ({ id, name }, { phones }) => phones.rename(id, name)).route(
    'PATCH /v1/phones/{id}',
    'Rename a phone',
    { ...state, params: deviceParams },
  ),
  fallible('phones/revoke', oneDevice, ({ id }, { phones }) => phones.revoke(id)).route(
    'DELETE /v1/phones/{id}',
    'Revoke a phone',
    { ...state, params: deviceParams },
  ),
] as const
