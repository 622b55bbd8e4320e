name: Bug report
description: Report wrong behaviour. Report a security problem privately instead.
body:
  - type: input
    attributes:
      label: Version
      description: Give the output of `narses --version` and `node --version`.
    validations: { required: true }
  - type: dropdown
    attributes:
      label: Engine
      options: [PBFT, Raft, Multi-Paxos]
  - type: textarea
    attributes:
      label: What happened
      description: Say what you did, what you expected, and what you got.
    validations: { required: true }
  - type: textarea
    attributes:
      label: Output of `narses why`
      description: Remove anything private first.
      render: text
