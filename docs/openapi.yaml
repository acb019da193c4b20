# Generated from the endpoints: npx vitest run --project fast test/features/web-api/openapi --update

openapi: 3.1.0
info:
  title: Baton
  version: "1"
  description: "Approvals and assignments for Jira and Confluence. Answers may gain members and values; requests with
    unknown members are refused. Answers name people by Atlassian account ID. Requests may also name them by email
    address, or by the Slack ID of a person who can act from Slack. If a Slack ID is ambiguous, put the workspace first:
    `T0123456789:U0123456789`. Send the account ID for a deactivated person, or if Jira hides the address. Every answer
    has a `correlation-id` header, which names the request in Baton’s history and logs. It also has `Baton-Tenant`, the
    site’s cloud ID, and `Baton-Environment`. A request may send these two, and gets `wrong-tenant` if one differs."
  license: { name: Apache 2.0, identifier: Apache-2.0 }
servers:
  - url: https://baton.invalid
    description: The address in Baton’s settings, under API and webhooks.
paths:
  /v1/approvals:
    post:
      operationId: startApproval
      summary: Start an approval
      description: Answers 202 while Baton looks up the first approvers.
      security:
        - token: [ approvals:write ]
      parameters:
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                definition: { description: Its ID or name., type: string, minLength: 1, maxLength: 200 }
                subject:
                  oneOf:
                    - type: object
                      properties:
                        kind: { type: string, const: work-item }
                        key: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
                      required: [ kind, key ]
                      additionalProperties: false
                    - type: object
                      properties:
                        kind: { type: string, const: page }
                        id: { type: string, pattern: ^\d+$ }
                      required: [ kind, id ]
                      additionalProperties: false
                requester:
                  description: "An account ID, email address, or Slack ID. Default: the admin who created the token."
                  type: string
                  pattern: ^[A-Za-z0-9:._-]{1,128}$|^[^\s@<]{1,64}@[^\s@]{1,189}$
                note: { description: "A note to the approvers, of at most 2,000 characters.", type: string }
                chosen:
                  description: The approvers for each step that asks people chosen by the requester.
                  maxItems: 50
                  type: array
                  items:
                    type: object
                    properties:
                      step:
                        type: integer
                        minimum: 0
                        maximum: 9007199254740991
                        description: Its position, starting at 0.
                      people:
                        maxItems: 100
                        type: array
                        items: { type: string, pattern: "^[A-Za-z0-9:._-]{1,128}$|^[^\\s@<]{1,64}@[^\\s@]{1,189}$" }
                        description: Account IDs, or the email addresses or Slack IDs of people with an account.
                    required: [ step, people ]
                    additionalProperties: false
              required: [ definition, subject ]
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/ApprovalResult" }
        "202": { $ref: "#/components/responses/ApprovalResult" }
        "400":
          $ref: "#/components/responses/Failure"
          description: "`ambiguous`, `out-of-scope`, `requester-unknown`, `requester-without-access`, `person-unknown`,
            `person-ambiguous`, `approvers-missing`, `step-not-chosen`, `too-many-people`, `person-repeated`,
            `person-excluded`, `person-inactive`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-definition`, `no-subject`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`no-step-applies`, `page-too-large`, `not-licensed`, `outside-space`, `owner-without-access`,
            `external-not-allowed`"
        default: { $ref: "#/components/responses/Failure" }
    get:
      operationId: listApprovals
      summary: List the approvals of one work item or page, or across all of them
      description: With `workItem` or `page`, it returns all approvals of that subject, newest first, and takes no other
        parameter. Without them, it also needs the scope `approvals:list`, and returns at most 25 at a time, a few
        seconds behind. Follow `cursor` with the same filters until it is missing, even after an empty page. Each row
        costs REST points, so use webhooks to follow changes.
      security:
        - token: [ approvals:read ]
        - token: [ approvals:read, approvals:list ]
        - token: [ approvals:read, approvals:comments ]
      parameters:
        - name: workItem
          in: query
          required: false
          description: The key or ID of a work item.
          schema: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
        - name: page
          in: query
          required: false
          description: The ID of a Confluence page.
          schema: { type: string, pattern: ^\d+$ }
        - name: state
          in: query
          required: false
          description: "Default: `open`, which includes `overdue` and `stuck`. `outdated` includes approved ones."
          schema:
            type: string
            enum: [ open, overdue, stuck, outdated, closed ]
        - name: space
          in: query
          required: false
          description: Such as `jira:FIN` or `confluence:POL`.
          schema: { type: string, maxLength: 300 }
        - name: definition
          in: query
          required: false
          description: Its ID or name. `def-direct` stands for direct requests.
          schema: { type: string, minLength: 1, maxLength: 200 }
        - name: step
          in: query
          required: false
          description: A step of `definition`, starting at 0, that is running or, in a closed approval, that ran.
          schema: { type: integer, minimum: 0, maximum: 49 }
        - name: approver
          in: query
          required: false
          description: "The person whom an open approval waits for, or who was asked in a closed one: an account ID, email
            address, or Slack ID, or the `id` of an external approver."
          schema: { type: string, pattern: "^[A-Za-z0-9:._-]{1,128}$|^[^\\s@<]{1,64}@[^\\s@]{1,189}$" }
        - name: requester
          in: query
          required: false
          description: An account ID, email address, or Slack ID.
          schema: { type: string, pattern: "^[A-Za-z0-9:._-]{1,128}$|^[^\\s@<]{1,64}@[^\\s@]{1,189}$" }
        - name: q
          in: query
          required: false
          description: Words that must all occur in the key or title that Baton last saw, which for a closed approval can be the
            one at its close.
          schema: { type: string, minLength: 1, maxLength: 200 }
        - name: since
          in: query
          required: false
          description: Only approvals that started, or if closed that closed, at this time or later. Write the `+` of a time zone
            as `%2B`.
          schema: { type: string, format: date-time }
        - name: before
          in: query
          required: false
          description: Only approvals that started, or if closed that closed, before this time.
          schema: { type: string, format: date-time }
        - name: order
          in: query
          required: false
          description: "Default: `newest` for `closed`, and `oldest` otherwise."
          schema:
            type: string
            enum: [ oldest, newest ]
        - name: limit
          in: query
          required: false
          description: "Default: 25."
          schema: { type: integer, minimum: 1, maximum: 25 }
        - name: cursor
          in: query
          required: false
          schema: { type: string, minLength: 1, maxLength: 4000 }
      responses:
        "200":
          description: Found
          headers:
            correlation-id: { $ref: "#/components/headers/CorrelationId" }
          content:
            application/json:
              schema:
                type: object
                properties:
                  ok: { type: boolean, const: true }
                  approvals:
                    type: array
                    items: { $ref: "#/components/schemas/Approval" }
                  cursor: { type: string }
                  incomplete:
                    description: "Approvals may be missing: Baton is still indexing older ones after an update, or couldn’t check the
                      token’s access to some."
                    type: boolean
                    const: true
                required: [ ok, approvals ]
        "400":
          $ref: "#/components/responses/Failure"
          description: "`ambiguous`, `person-unknown`, `person-ambiguous`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-subject`, `no-definition`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/approvals/{approval}:
    get:
      operationId: readApproval
      summary: Read an approval
      security:
        - token: [ approvals:read ]
        - token: [ approvals:read, approvals:comments ]
      parameters:
        - name: approval
          in: path
          required: true
          schema: { type: string, pattern: "^[A-Za-z0-9-]{1,80}$" }
      responses:
        "200":
          description: Found
          headers:
            correlation-id: { $ref: "#/components/headers/CorrelationId" }
          content:
            application/json:
              schema:
                type: object
                properties:
                  ok: { type: boolean, const: true }
                  approval: { $ref: "#/components/schemas/Approval" }
                required: [ ok, approval ]
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-approval`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/approvals/{approval}/cancel:
    post:
      operationId: cancelApproval
      summary: Cancel an approval
      description: Cancelling it again succeeds too.
      security:
        - token: [ approvals:write ]
      parameters:
        - name: approval
          in: path
          required: true
          schema: { type: string, pattern: "^[A-Za-z0-9-]{1,80}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                reason:
                  description: The approvers and the requester read it, and the history keeps it.
                  type: string
                  maxLength: 500
              required: []
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/ApprovalResult" }
        "202": { $ref: "#/components/responses/ApprovalResult" }
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-approval`" }
        "409": { $ref: "#/components/responses/Failure", description: "`approval-closed`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/direct-requests:
    post:
      operationId: requestApproval
      summary: Ask people for approval, without a definition
      description: The result is an approval like any other. Its `definition.id` is `def-direct`.
      security:
        - token: [ approvals:request ]
      parameters:
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                subject:
                  oneOf:
                    - type: object
                      properties:
                        kind: { type: string, const: work-item }
                        key: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
                      required: [ kind, key ]
                      additionalProperties: false
                    - type: object
                      properties:
                        kind: { type: string, const: page }
                        id: { type: string, pattern: ^\d+$ }
                      required: [ kind, id ]
                      additionalProperties: false
                approvers:
                  maxItems: 100
                  type: array
                  items: { type: string, pattern: "^[A-Za-z0-9:._-]{1,128}$|^[^\\s@<]{1,64}@[^\\s@]{1,189}$" }
                  description: Account IDs, or the email addresses or Slack IDs of people with an account.
                mustApprove:
                  description: "Default: `everyone`."
                  type: string
                  enum: [ everyone, anyone ]
                requester:
                  description: "An account ID, email address, or Slack ID. Default: the admin who created the token."
                  type: string
                  pattern: ^[A-Za-z0-9:._-]{1,128}$|^[^\s@<]{1,64}@[^\s@]{1,189}$
                note: { description: "A note to the approvers, of at most 2,000 characters.", type: string }
                dueOn:
                  description: The request is overdue after this day, and stays open.
                  type: string
                  format: date
                  pattern: ^(?:(?:\d\d[2468][048]|\d\d[13579][26]|\d\d0[48]|[02468][048]00|[13579][26]00)-02-29|\d{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12]\d|3[01])|(?:0[469]|11)-(?:0[1-9]|[12]\d|30)|(?:02)-(?:0[1-9]|1\d|2[0-8])))$
                timeZone:
                  description: "The time zone of `dueOn`, such as Europe/Berlin. Default: UTC."
                  type: string
                  maxLength: 100
              required: [ subject, approvers ]
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/ApprovalResult" }
        "202": { $ref: "#/components/responses/ApprovalResult" }
        "400":
          $ref: "#/components/responses/Failure"
          description: "`requester-unknown`, `requester-without-access`, `person-unknown`, `person-ambiguous`,
            `approvers-missing`, `too-many-people`, `person-repeated`, `person-excluded`, `person-inactive`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-subject`" }
        "409": { $ref: "#/components/responses/Failure", description: "`direct-off`, `not-licensed`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/approvals/{approval}/remind:
    post:
      operationId: remindApprovers
      summary: Remind the approvers who haven’t decided
      description: A step can be reminded once an hour. Fails only if no step was reminded.
      security:
        - token: [ approvals:manage ]
      parameters:
        - name: approval
          in: path
          required: true
          schema: { type: string, pattern: "^[A-Za-z0-9-]{1,80}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                step:
                  description: "Its position, starting at 0. Default: every open step."
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
              required: []
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/ReminderResult" }
        "202": { $ref: "#/components/responses/ReminderResult" }
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-approval`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`approval-closed`, `step-not-open`, `step-closed`, `step-returned`, `step-expired`, `refused`, `outdated`,
            `reminded-recently`, `nobody-to-remind`, `answer-owed`"
        default: { $ref: "#/components/responses/Failure" }
  /v1/approvals/{approval}/reassign:
    post:
      operationId: reassignApproval
      summary: Give an approver’s place in an open step to someone else
      security:
        - token: [ approvals:manage ]
      parameters:
        - name: approval
          in: path
          required: true
          schema: { type: string, pattern: "^[A-Za-z0-9-]{1,80}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                from:
                  description: "An approver who hasn’t decided: their `id`, email address, or Slack ID."
                  type: string
                  pattern: ^[A-Za-z0-9:._-]{1,128}$|^[^\s@<]{1,64}@[^\s@]{1,189}$
                to:
                  description: The account ID, email address, or Slack ID of a colleague or an outsider.
                  type: string
                  pattern: ^[A-Za-z0-9:._-]{1,128}$|^[^\s@<]{1,64}@[^\s@]{1,189}$
                reason:
                  type: string
                  minLength: 1
                  maxLength: 500
                  description: The new approver reads it, and the history keeps it.
                step:
                  description: Its position, starting at 0. Needed only if several open steps wait for `from`.
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
              required: [ from, to, reason ]
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/ApprovalResult" }
        "202": { $ref: "#/components/responses/ApprovalResult" }
        "400":
          $ref: "#/components/responses/Failure"
          description: "`ambiguous`, `person-unknown`, `person-ambiguous`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-approval`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`approval-closed`, `step-not-open`, `step-closed`, `step-returned`, `step-expired`, `refused`,
            `not-an-approver`, `already-decided`, `already-asked`, `person-excluded`, `decided-other-step`,
            `person-inactive`, `person-without-access`, `too-many-people`, `token-creator`"
        default: { $ref: "#/components/responses/Failure" }
  /v1/approvals/{approval}/restart:
    post:
      operationId: restartApproval
      summary: Start an approval over, with today’s definition and content
      description: Cancels it if it is open, and returns the new approval, which has the same requester.
      security:
        - token: [ approvals:manage ]
      parameters:
        - name: approval
          in: path
          required: true
          schema: { type: string, pattern: "^[A-Za-z0-9-]{1,80}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                reason:
                  description: The approvers and the requester read it, and the history keeps it.
                  type: string
                  maxLength: 500
              required: []
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/ApprovalResult" }
        "202": { $ref: "#/components/responses/ApprovalResult" }
        "400": { $ref: "#/components/responses/Failure", description: "`requester-without-access`" }
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-approval`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`no-step-applies`, `page-too-large`, `not-licensed`, `outside-space`, `owner-without-access`,
            `external-not-allowed`, `already-restarted`, `cannot-restart`, `refused`"
        default: { $ref: "#/components/responses/Failure" }
  /v1/definitions:
    get:
      operationId: listDefinitions
      summary: List the active approval definitions
      description: At most 25 at a time. Follow `cursor` until it is missing.
      security:
        - token: [ approvals:read ]
      parameters:
        - name: cursor
          in: query
          required: false
          schema: { type: string, minLength: 1, maxLength: 4000 }
      responses:
        "200":
          description: Found
          headers:
            correlation-id: { $ref: "#/components/headers/CorrelationId" }
          content:
            application/json:
              schema:
                type: object
                properties:
                  ok: { type: boolean, const: true }
                  definitions:
                    type: array
                    items: { $ref: "#/components/schemas/Definition" }
                  cursor: { type: string }
                required: [ ok, definitions ]
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/assignments:
    post:
      operationId: requestAssignment
      summary: Route a work item by the rules of its space
      description: Changes nothing if it has an assignee or is being routed, unless `again` is set.
      security:
        - token: [ assignments:write ]
      parameters:
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                workItem:
                  description: Its key or ID.
                  type: string
                  pattern: ^[A-Za-z][A-Za-z0-9_]{0,254}-\d{1,18}$|^\d{1,18}$
                again: { description: "Starts over, like Route again in Jira.", type: boolean }
              required: [ workItem ]
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/AssignmentResult" }
        "202": { $ref: "#/components/responses/AssignmentResult" }
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-subject`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`closed`, `not-routed`, `in-progress`"
        default: { $ref: "#/components/responses/Failure" }
    get:
      operationId: listAssignments
      summary: List assignments
      description: At most 25 at a time, and a few seconds behind. Follow `cursor` until it is missing, also after an empty page.
      security:
        - token: [ assignments:read ]
      parameters:
        - name: list
          in: query
          required: true
          description: "`offered` includes suggestions, and `open` is the rest of what is not closed. `closed` has the newest
            first."
          schema:
            type: string
            enum: [ offered, waiting, open, closed ]
        - name: pool
          in: query
          required: false
          description: The ID or name of a pool.
          schema: { type: string, minLength: 1, maxLength: 200 }
        - name: person
          in: query
          required: false
          description: "The person who is asked, or else the assignee: an account ID, or the email address or Slack ID of a member
            of a pool. Not with `pool`."
          schema: { type: string, pattern: "^[A-Za-z0-9:._-]{1,128}$|^[^\\s@<]{1,64}@[^\\s@]{1,189}$" }
        - name: cursor
          in: query
          required: false
          schema: { type: string, minLength: 1, maxLength: 4000 }
      responses:
        "200":
          description: Found
          headers:
            correlation-id: { $ref: "#/components/headers/CorrelationId" }
          content:
            application/json:
              schema:
                type: object
                properties:
                  ok: { type: boolean, const: true }
                  assignments:
                    type: array
                    items: { $ref: "#/components/schemas/Assignment" }
                  cursor: { type: string }
                required: [ ok, assignments ]
        "400":
          $ref: "#/components/responses/Failure"
          description: "`person-unknown`, `person-ambiguous`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-pool`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/assignments/{assignment}:
    get:
      operationId: readAssignment
      summary: Read an assignment
      security:
        - token: [ assignments:read ]
      parameters:
        - name: assignment
          in: path
          required: true
          description: Its ID, such as asg-10001, or the key of its work item.
          schema: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
      responses:
        "200":
          description: Found
          headers:
            correlation-id: { $ref: "#/components/headers/CorrelationId" }
          content:
            application/json:
              schema:
                type: object
                properties:
                  ok: { type: boolean, const: true }
                  assignment: { $ref: "#/components/schemas/Assignment" }
                required: [ ok, assignment ]
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-assignment`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/assignments/{assignment}/accept:
    post:
      operationId: acceptAssignment
      summary: Accept an offer for the person who was asked
      security:
        - token: [ assignments:answer ]
      parameters:
        - name: assignment
          in: path
          required: true
          description: Its ID, such as asg-10001, or the key of its work item.
          schema: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                person:
                  description: "The person in `offer.to`: an account ID, email address, or Slack ID."
                  type: string
                  pattern: ^[A-Za-z0-9:._-]{1,128}$|^[^\s@<]{1,64}@[^\s@]{1,189}$
                round:
                  description: "`offer.round`, so that a late answer never counts for a newer offer."
                  type: integer
                  minimum: 1
                  maximum: 9007199254740991
              required: [ person ]
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/AssignmentResult" }
        "202": { $ref: "#/components/responses/AssignmentResult" }
        "400":
          $ref: "#/components/responses/Failure"
          description: "`person-unknown`, `person-ambiguous`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-assignment`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`closed`, `not-routed`, `too-late`, `not-asked`, `inactive`, `access-unknown`, `no-access`, `left-pool`"
        default: { $ref: "#/components/responses/Failure" }
  /v1/assignments/{assignment}/decline:
    post:
      operationId: declineAssignment
      summary: Decline an offer for the person who was asked
      security:
        - token: [ assignments:answer ]
      parameters:
        - name: assignment
          in: path
          required: true
          description: Its ID, such as asg-10001, or the key of its work item.
          schema: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                person:
                  description: "The person in `offer.to`: an account ID, email address, or Slack ID."
                  type: string
                  pattern: ^[A-Za-z0-9:._-]{1,128}$|^[^\s@<]{1,64}@[^\s@]{1,189}$
                round:
                  description: "`offer.round`, so that a late answer never counts for a newer offer."
                  type: integer
                  minimum: 1
                  maximum: 9007199254740991
                reason: { type: string, maxLength: 300 }
              required: [ person ]
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/AssignmentResult" }
        "202": { $ref: "#/components/responses/AssignmentResult" }
        "400":
          $ref: "#/components/responses/Failure"
          description: "`person-unknown`, `person-ambiguous`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-assignment`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`closed`, `not-routed`, `too-late`, `not-asked`, `inactive`, `access-unknown`"
        default: { $ref: "#/components/responses/Failure" }
  /v1/assignments/{assignment}/reassign:
    post:
      operationId: reassignAssignment
      summary: Offer the work to a person, to another pool, or to the next person
      description: Needs a reason if it has an assignee, who keeps it until someone accepts.
      security:
        - token: [ assignments:write ]
      parameters:
        - name: assignment
          in: path
          required: true
          description: Its ID, such as asg-10001, or the key of its work item.
          schema: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                to:
                  description: An account ID, email address, or Slack ID.
                  type: string
                  pattern: ^[A-Za-z0-9:._-]{1,128}$|^[^\s@<]{1,64}@[^\s@]{1,189}$
                pool: { description: The ID or name of a pool., type: string, minLength: 1, maxLength: 200 }
                reason: { type: string, maxLength: 300 }
              required: []
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/AssignmentResult" }
        "202": { $ref: "#/components/responses/AssignmentResult" }
        "400":
          $ref: "#/components/responses/Failure"
          description: "`reason-required`, `person-unknown`, `person-ambiguous`"
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-assignment`, `no-pool`" }
        "409":
          $ref: "#/components/responses/Failure"
          description: "`closed`, `not-routed`, `same-person`, `not-assignable`, `pool-off`"
        default: { $ref: "#/components/responses/Failure" }
  /v1/assignments/{assignment}/release:
    post:
      operationId: releaseAssignment
      summary: Remove the assignee, and stop routing until it is requested again
      description: Work in progress needs a reason.
      security:
        - token: [ assignments:write ]
      parameters:
        - name: assignment
          in: path
          required: true
          description: Its ID, such as asg-10001, or the key of its work item.
          schema: { type: string, pattern: "^[A-Za-z][A-Za-z0-9_]{0,254}-\\d{1,18}$|^\\d{1,18}$" }
        - { $ref: "#/components/parameters/IdempotencyKey" }
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: string, maxLength: 300 }
              required: []
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/AssignmentResult" }
        "202": { $ref: "#/components/responses/AssignmentResult" }
        "400": { $ref: "#/components/responses/Failure", description: "`reason-required`" }
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        "404": { $ref: "#/components/responses/Failure", description: "`no-assignment`" }
        "409": { $ref: "#/components/responses/Failure", description: "`closed`, `not-routed`" }
        default: { $ref: "#/components/responses/Failure" }
  /v1/pools:
    get:
      operationId: listPools
      summary: List pools
      description: At most 25 at a time. Follow `cursor` until it is missing.
      security:
        - token: [ assignments:read ]
      parameters:
        - name: cursor
          in: query
          required: false
          schema: { type: string, minLength: 1, maxLength: 4000 }
      responses:
        "200":
          description: Found
          headers:
            correlation-id: { $ref: "#/components/headers/CorrelationId" }
          content:
            application/json:
              schema:
                type: object
                properties:
                  ok: { type: boolean, const: true }
                  pools:
                    type: array
                    items:
                      type: object
                      properties:
                        id: { type: string }
                        name: { type: string }
                        lead: { type: string }
                        members:
                          type: array
                          items: { type: string }
                          description: Account IDs. The members of groups can be a day behind.
                      required: [ id, name, lead, members ]
                  cursor: { type: string }
                required: [ ok, pools ]
        "401": { $ref: "#/components/responses/Failure", description: "`unauthorized`" }
        "403": { $ref: "#/components/responses/Failure", description: "`missing-scope`" }
        default: { $ref: "#/components/responses/Failure" }
webhooks:
  event:
    post:
      operationId: receiveEvent
      summary: An event of an approval or an assignment
      description: Signed as in https://www.standardwebhooks.com. Events can arrive twice and out of order.
      security: []
      parameters:
        - name: webhook-id
          in: header
          required: true
          description: The same for every attempt.
          schema: { type: string }
        - name: webhook-timestamp
          in: header
          required: true
          description: The time of this attempt, in seconds since the epoch.
          schema: { type: string }
        - name: webhook-signature
          in: header
          required: true
          description: One signature for each valid secret, separated by spaces.
          schema: { type: string }
        - name: Baton-Tenant
          in: header
          required: true
          description: The cloud ID of the site.
          schema: { type: string }
        - name: Baton-Environment
          in: header
          required: true
          description: "`production`, `staging`, or `development`."
          schema: { type: string }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/WebhookEvent" }
      responses:
        2XX: { description: The event has arrived. }
        4XX: { description: "Baton tries again later, except after 400, 413, and 422." }
        default: { description: Baton tries again later. }
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: Each call names the scope that it needs.
  parameters:
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      required: true
      description: Your own ID for this write. For 7 days, the same token and key get the first answer again, unless that was
        an error. A different request with that key gets `key-reused`.
      schema: { type: string, pattern: "^[ -~]{1,200}$" }
  headers:
    CorrelationId:
      description: Names this request. The events and messages that follow from it carry the same ID, in the history, the
        logs, and `data.correlation` of webhooks. Log it, and quote it when you ask for help.
      required: true
      schema: { type: string }
    RetryAfter:
      description: "With `still-running`, `failed`, `paused`, `unavailable`, and `polling-too-fast`: the seconds to wait
        before sending the request again."
      schema: { type: integer }
  responses:
    ApprovalResult:
      description: Completed (200), or accepted for processing (202)
      headers:
        correlation-id: { $ref: "#/components/headers/CorrelationId" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/ApprovalResult" }
    ReminderResult:
      description: Completed (200), or accepted for processing (202)
      headers:
        correlation-id: { $ref: "#/components/headers/CorrelationId" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/ReminderResult" }
    AssignmentResult:
      description: Completed (200), or accepted for processing (202)
      headers:
        correlation-id: { $ref: "#/components/headers/CorrelationId" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/AssignmentResult" }
    Failure:
      description: |-
        Codes that all calls share:
        - 400: `invalid`, `no-json`, `wrong-tenant`
        - 401: `unauthorized`
        - 403: `missing-scope`
        - 404: `no-path`
        - 405: `method`
        - 409: `still-running`
        - 413: `too-large`
        - 422: `key-reused`
        - 500: `failed`
        - 503: `paused`, `unavailable`, `polling-too-fast`
      headers:
        correlation-id: { $ref: "#/components/headers/CorrelationId" }
        retry-after: { $ref: "#/components/headers/RetryAfter" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Failure" }
  schemas:
    Approval:
      type: object
      properties:
        approval: { type: string, description: Its ID. }
        state:
          type: string
          enum: [ pending, approved, rejected, expired, cancelled ]
        definition:
          type: object
          properties:
            id: { type: string }
            name: { type: string }
            version: { type: number }
          required: [ id, name, version ]
        subject:
          type: object
          properties:
            kind:
              type: string
              enum: [ work-item, page ]
            id: { type: string }
            key: { type: string, description: Empty for a page. }
            title: { type: string }
            url: { type: string }
            container: { type: string, description: The key of its space. }
            containerId: { description: "The ID of its space, which stays when the key changes.", type: string }
          required: [ kind, id, key, title, url, container ]
        requester: { type: string }
        follows:
          description: The ID of the approval that this one restarts or renews.
          type: string
        startedAt: { type: string, format: date-time }
        closedAt: { type: string, format: date-time }
        finalAt:
          description: Until then, the last decision can be undone.
          type: string
          format: date-time
        final:
          description: True once the outcome can’t change. Wait for this, not for finalAt.
          type: boolean
        validUntil: { type: string, format: date-time }
        overdueSince:
          description: The deadline that an open step has passed while it keeps waiting.
          type: string
          format: date-time
        holds:
          type: boolean
          description: Approved, final, valid, not outdated, and not overruled. Test this before you act.
        verdict:
          type: object
          properties:
            state:
              type: string
              enum: [ not-started, pending, provisional, approved, rejected, expired, cancelled, outdated, lapsed ]
              description: "`provisional`: approved, but the last decision can still be undone. `lapsed`: no longer valid."
            holds: { type: boolean, description: True if the state is `approved`. }
            by: { description: The ID of the approval that the state comes from., type: string }
            open: { description: The ID of the newest pending approval., type: string }
          required: [ state, holds ]
          description: What all approvals of the subject by this definition mean together.
        outdated:
          type: boolean
          description: The content changed, a step is missing, the approval is no longer valid, or a rejection has overruled it.
        changed:
          type: boolean
          description: The content changed after a decision was made, even if that outdates nothing.
        byRule:
          type: boolean
          description: Approved by the definition’s rule. No one decided, and no step has passed.
        waitingFor:
          type: array
          items: { type: string }
          description: The approvers who have yet to decide in an open step.
        steps:
          type: array
          items:
            type: object
            properties:
              name: { type: string }
              state:
                type: string
                enum: [ waiting, resolving, open, returned, approved, rejected, skipped, left-out, expired ]
                description: "`resolving`: its approvers are being looked up. `returned`: changes requested. `left-out`: its condition
                  did not apply, or the value that its table’s row was asked for is gone."
              dueAt: { type: string, format: date-time }
              deadlock: { description: Why an open step is stuck., type: string }
              vacated:
                description: Deactivated approvers whose place in an open step is empty. Reassign from them to fill it.
                type: array
                items: { type: string }
              closedAt: { type: string, format: date-time }
              closedBecause:
                description: "`quorum`: by the decisions. `expiry`: by its deadline. `moderator` and `admin`: a person closed the vote."
                type: string
                enum: [ quorum, escalation, expiry, moderator, admin ]
              vote:
                description: Only if the step is a vote.
                type: object
                properties:
                  options:
                    type: array
                    items:
                      type: object
                      properties:
                        name: { type: string }
                        votes:
                          type: number
                          description: The votes that count. While the step is open, they can still change.
                        rejects: { type: boolean, description: "If this option wins, the step is rejected." }
                      required: [ name, votes, rejects ]
                  winner: { description: The name of the option that won. Missing if none has., type: string }
                required: [ options ]
              approvers:
                type: array
                items:
                  type: object
                  properties:
                    id:
                      type: string
                      description: An account ID, or `mailto:` and the address of an external approver.
                    decision:
                      type: string
                      enum: [ approve, reject, request-changes, abstain, vote ]
                    decidedBy: { type: string }
                    decidedAt: { type: string, format: date-time }
                    options:
                      description: The names of the options that they voted for.
                      type: array
                      items: { type: string }
                    hadEdited:
                      description: The approver had edited the work item or page, so their consent doesn’t count toward the quorum. Their
                        objection does.
                      type: boolean
                      const: true
                    commented: { description: The decision has a comment., type: boolean, const: true }
                    comment:
                      description: Such as the reason for a rejection. Only in reads, and only with the scope `approvals:comments`.
                      type: string
                  required: [ id ]
            required: [ name, state, approvers ]
      required:
        [
          approval,
          state,
          definition,
          subject,
          requester,
          startedAt,
          holds,
          verdict,
          outdated,
          changed,
          byRule,
          waitingFor,
          steps
        ]
    Definition:
      type: object
      properties:
        id: { type: string }
        name: { type: string }
        description: { type: string }
        version: { type: number }
        spaces:
          description: Where it can be started, such as `jira:FIN` or `confluence:POL`. Missing if everywhere.
          type: array
          items: { type: string }
        automatic: { type: boolean, description: It starts by itself when its condition becomes true. }
        approvesByRule:
          description: A start can close at once as approved, if the definition’s rule applies. Missing if it has no rule.
          type: boolean
          const: true
        steps:
          type: array
          items:
            type: object
            properties:
              name: { type: string }
              asks:
                type: string
                enum: [ user, group, field, role, space-permission, chosen, page-owner, external, manager, table ]
                description: Where its approvers come from. For `chosen`, a start must name them. For `table`, they depend on the value
                  of a field.
              together: { type: boolean, description: It runs at the same time as the step before it. }
              conditional: { type: boolean, description: It is left out unless its condition is true. }
              options:
                description: Only if the step is a vote.
                type: array
                items: { type: string }
            required: [ name, asks, together, conditional ]
        tell:
          description: The other people, and the Slack channel, that are told when it is approved. Missing if there are none.
          type: object
          properties:
            people:
              type: array
              items: { type: string }
            channel:
              type: object
              properties:
                id: { type: string }
                name: { type: string }
              required: [ id, name ]
          required: [ people ]
        moves:
          description: The actions that change the status of a work item, in their order. Missing if there are none.
          type: object
          properties:
            onApproved:
              type: array
              items:
                type: object
                properties:
                  to: { type: string, description: The status. }
                  via: { description: "The name of the transition, if the action names one.", type: string }
                required: [ to ]
            onRejected:
              type: array
              items:
                type: object
                properties:
                  to: { type: string, description: The status. }
                  via: { description: "The name of the transition, if the action names one.", type: string }
                required: [ to ]
          required: [ onApproved, onRejected ]
      required: [ id, name, description, version, automatic, steps ]
    Assignment:
      type: object
      properties:
        assignment: { type: string, description: Its ID. }
        state:
          type: string
          enum: [ unassigned, routed, claimed, in-progress, blocked, reassigned, closed ]
        processing:
          type: boolean
          description: True while Baton has yet to choose a person, or to write the assignee to Jira.
        workItem:
          type: object
          properties:
            id: { type: string }
            key: { type: string }
            title: { type: string }
            url: { type: string }
          required: [ id, key, title, url ]
        pool:
          type: object
          properties:
            id: { type: string }
            name: { type: string }
          required: [ id, name ]
        rule:
          type: object
          properties:
            name: { type: string }
            version: { type: number }
          required: [ name, version ]
        assignee:
          type: object
          properties:
            id: { type: string }
            since: { type: string, format: date-time }
            how:
              type: string
              enum: [ accepted, automatic, chosen, taken-over, taken-back, jira ]
          required: [ id, since, how ]
        offer:
          type: object
          properties:
            to: { type: string }
            round: { type: number }
            why:
              type: string
              enum: [ round-robin, least-loaded, on-call, parent, component, reporter, before, named, assignee ]
            acceptBy: { type: string, format: date-time }
          required: [ to, round, why, acceptBy ]
        suggested: { description: The account that the lead is asked to confirm., type: string }
        waiting:
          type: object
          properties:
            since: { type: string, format: date-time }
            because:
              type: string
              enum: [ unavailable, not-accepted, lacks-skill, cannot-see, not-assignable, no-members ]
          required: [ since, because ]
        deferred:
          description: Set while a rule tells the work item to wait. Without `until`, the rule says “not yet”.
          type: object
          properties:
            since: { type: string, format: date-time }
            rule: { type: string }
            until: { type: string, format: date-time }
          required: [ since, rule ]
        withdrawn:
          description: Why routing ended without a new assignee.
          type: string
          enum:
            [
              turned-off,
              shadow,
              no-rule,
              not-licensed,
              not-accepted,
              unconfirmed,
              holder-back,
              started,
              hidden,
              moved,
              not-yet,
              archived,
              space-archived
            ]
        jiraWrite:
          description: "Whether Jira has the assignee. `forbidden`: Baton lacks the permission to assign. The daily comparison
            tries again."
          type: string
          enum: [ owed, done, forbidden ]
        releasedAt: { type: string, format: date-time }
        closedAt: { type: string, format: date-time }
      required: [ assignment, state, processing, workItem ]
    ApprovalResult:
      type: object
      properties:
        ok: { type: boolean, const: true }
        status:
          type: string
          enum: [ accepted, completed ]
          description: "`accepted` (202): stored, and Baton does the rest in the background. `completed` (200): the answer shows
            the result."
        approval: { $ref: "#/components/schemas/Approval" }
        repeated:
          description: An earlier request had the same idempotency key.
          type: boolean
          const: true
      required: [ ok, status, approval ]
    ReminderResult:
      type: object
      properties:
        ok: { type: boolean, const: true }
        status:
          type: string
          enum: [ accepted, completed ]
          description: "`accepted` (202): stored, and Baton does the rest in the background. `completed` (200): the answer shows
            the result."
        approval: { $ref: "#/components/schemas/Approval" }
        reminded:
          type: array
          items: { type: number }
          description: The positions of the steps that were reminded.
        repeated:
          description: An earlier request had the same idempotency key.
          type: boolean
          const: true
      required: [ ok, status, approval, reminded ]
    AssignmentResult:
      type: object
      properties:
        ok: { type: boolean, const: true }
        status:
          type: string
          enum: [ accepted, completed ]
          description: "`accepted` (202): stored, and Baton does the rest in the background. `completed` (200): the answer shows
            the result."
        assignment: { $ref: "#/components/schemas/Assignment" }
        repeated:
          description: An earlier request had the same idempotency key.
          type: boolean
          const: true
      required: [ ok, status, assignment ]
    Failure:
      type: object
      properties:
        ok: { type: boolean, const: false }
        error:
          type: object
          properties:
            code: { type: string, description: For programs. It never changes. }
            message: { type: string, description: "For people: what to do." }
            field: { description: The first input that is wrong., type: string }
            faults:
              type: array
              items:
                type: object
                properties:
                  field: { type: string }
                  problem: { type: string }
                required: [ field, problem ]
          required: [ code, message ]
        repeated:
          description: An earlier request had the same idempotency key.
          type: boolean
          const: true
      required: [ ok, error ]
    WebhookEvent:
      type: object
      properties:
        type:
          type: string
          enum:
            [
              approval.started,
              step.opened,
              decision.made,
              decision.withdrawn,
              step.escalated,
              step.overdue,
              approval.settled,
              approval.outdated,
              approval.lapsed,
              assignment.requested,
              assignment.resolved,
              assignment.accepted,
              assignment.rejected,
              assignment.withdrawn,
              assignment.reassigned,
              assignment.released,
              assignment.escalated,
              assignment.overridden,
              assignment.started,
              assignment.blocked,
              assignment.stopped,
              assignment.closed,
              assignment.repaired,
              webhook.tested
            ]
        timestamp: { type: string, format: date-time, description: When it happened. }
        data:
          type: object
          properties:
            id:
              type: string
              description: The ID of the approval or assignment, with which the API returns the rest.
            sequence: { description: Orders the events of one ID., type: number }
            hidden:
              description: The subject was deleted, so the rest is left out.
              type: boolean
              const: true
            subject:
              type: object
              properties:
                kind:
                  type: string
                  enum: [ work-item, page ]
                id: { type: string }
                key: { type: string }
                space: { type: string }
              required: [ kind, id, space ]
            state: { description: As in the API., type: string }
            holds: { description: "As in the API, when the event was queued.", type: boolean }
            verdict:
              description: As in the API, when the event was queued.
              type: object
              properties:
                state: { type: string }
                holds: { type: boolean }
                by: { type: string }
                open: { type: string }
              required: [ state, holds ]
            outdated: { description: As in the API., type: boolean }
            changed: { description: As in the API., type: boolean }
            byRule:
              description: Set if the definition’s rule gave the approval.
              type: boolean
              const: true
            correlation: { description: Finds the event in the trace., type: string }
            by: { description: Who acted., type: string }
            from: { description: Who had the work item or its offer., type: string }
            to: { description: Who is asked or assigned., type: string }
            outcome: { description: For `approval.settled` and `assignment.resolved`., type: string }
            definition:
              type: object
              properties:
                id: { type: string }
                name: { type: string }
                version: { type: number }
              required: [ id, name, version ]
            step: { description: An index into the approval’s steps., type: number }
            decision: { description: For `decision.made`., type: string }
            for: { description: The approver for whom a delegate decided., type: string }
            pool:
              type: object
              properties:
                id: { type: string }
                name: { type: string }
              required: [ id, name ]
            assignee: { description: Who has the work item., type: string }
            because: { description: "A code for the cause, such as `timed-out`.", type: string }
          required: [ id ]
      required: [ type, timestamp, data ]
