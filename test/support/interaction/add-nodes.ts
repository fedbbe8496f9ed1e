import type { ConfState, Snapshot } from '../../../src-main/consensus/raft/entry.ts'
import { emptyConfState } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { parseBoolean, parseId, parseIndex, parseLimit } from '../arguments.ts'
import type { Directive } from '../datadriven.ts'
import type { Environment } from './environment.ts'
import { ScriptError } from './script-error.ts'
import type { NodeTemplate } from './scripted-node.ts'

type WritableTemplate = { -readonly [F in keyof NodeTemplate]: NodeTemplate[F] }
type WritableConfState = { -readonly [F in keyof ConfState]: ConfState[F] }

/** `add-nodes <k>`: members from one template, all with the same snapshot if there is one. */
export function addNodes(environment: Environment, directive: Directive): void {
  const count = parseIndex(directive.args[0]?.key ?? '')
  const template: WritableTemplate = {
    electionTick: 3,
    heartbeatTick: 1,
    maxSizePerMsg: Number.POSITIVE_INFINITY,
    maxInflightMsgs: 2 ** 31 - 1,
    random: { below: () => 0 },
    logger: environment.output,
  }
  const confState: WritableConfState = { ...emptyConfState }
  for (const { key, values } of directive.args.slice(1)) {
    for (const value of values) {
      if (key === 'voters') confState.voters = [...confState.voters, parseId(value)]
      else if (key === 'learners') confState.learners = [...confState.learners, parseId(value)]
      else set(template, key, value)
    }
  }
  environment.addNodes(count, template, firstSnapshot(template.applied ?? 0, confState))
}

function set(template: WritableTemplate, key: string, value: string): void {
  switch (key) {
    case 'index':
      template.applied = parseIndex(value)
      return
    case 'inflight':
      template.maxInflightMsgs = parseLimit(value)
      return
    case 'async-storage-writes':
      template.asyncStorageWrites = parseBoolean(value)
      return
    case 'prevote':
      template.preVote = parseBoolean(value)
      return
    case 'checkquorum':
      template.checkQuorum = parseBoolean(value)
      return
    case 'step-down-on-removal':
      template.stepDownOnRemoval = parseBoolean(value)
      return
    case 'disable-conf-change-validation':
      template.disableConfChangeValidation = parseBoolean(value)
      return
    case 'max-committed-size-per-ready':
      template.maxCommittedSizePerReady = parseLimit(value)
      return
    case 'read-only':
      if (value !== 'safe' && value !== 'lease-based') {
        throw new ScriptError(`invalid read-only option "${value}"`)
      }
      template.readOnlyOption = value
      return
  }
}

function firstSnapshot(index: number, confState: ConfState): Snapshot {
  const isEmpty = confState.voters.length === 0 && confState.learners.length === 0
  if (index === 0 && isEmpty) return { data: null, metadata: { index: 0, term: 0, confState } }
  if (index <= 1) throw new ScriptError('index must be specified as > 1 due to bootstrap')
  return { data: null, metadata: { index, term: 1, confState } }
}
