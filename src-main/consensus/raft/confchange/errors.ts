const reasons = {
  'already-joint': 'config is already joint',
  'nothing-to-leave': "can't leave a non-joint config",
  'zero-voters-joint': "can't make a zero-voter config joint",
  'simple-while-joint': "can't apply simple config change in joint config",
  'several-voters': 'more than one voter changed without entering joint config',
  'no-voters-left': 'removed all voters',
}

/** Why a configuration change was rejected. */
export type ConfChangeError =
  | { readonly kind: keyof typeof reasons }
  /** Configuration and progress contradict each other, before the change or after it. */
  | { readonly kind: 'inconsistent'; readonly claim: string }

export function describeConfChangeError(error: ConfChangeError): string {
  return error.kind === 'inconsistent' ? error.claim : reasons[error.kind]
}
