app:
  id: ari:cloud:ecosystem::app/3b4c7c52-6f0e-4c39-9f0e-52a3d1c7e9aa
  runtime:
    name: nodejs24.x
    memoryMB: 256
    architecture: arm64
  licensing:
    enabled: false
  compatibility:
    jira:
      required: true
    confluence:
      required: false
  storage:
    entities:
      - name: approval
        attributes:
          version:
            type: integer
          state:
            type: string
          requester:
            type: string
          startedAt:
            type: float
          dueAt:
            type: float
          owedSince:
            type: float
          space:
            type: string
          stage:
            type: string
          position:
            type: string
          rank:
            type: string
          data:
            type: any
        indexes:
          - name: by-state
            partition:
              - state
            range:
              - startedAt
          - name: by-requester
            partition:
              - requester
              - state
            range:
              - startedAt
          - name: by-due
            range:
              - dueAt
          - name: by-owed
            range:
              - owedSince
          - name: by-stage
            partition:
              - stage
            range:
              - position
          - name: by-space
            partition:
              - space
              - stage
            range:
              - position
          - name: by-rank
            partition:
              - space
            range:
              - rank
      - name: notification
        attributes:
          version:
            type: integer
          status:
            type: string
          recipient:
            type: string
          inbox:
            type: string
          step:
            type: string
          createdAt:
            type: float
          dueAt:
            type: float
          data:
            type: any
        indexes:
          - name: by-inbox
            partition:
              - recipient
              - inbox
            range:
              - createdAt
          - name: by-recipient
            partition:
              - recipient
            range:
              - createdAt
          - name: by-time
            range:
              - createdAt
          - name: by-status
            partition:
              - status
            range:
              - createdAt
          - name: by-due
            range:
              - dueAt
      - name: audit
        attributes:
          record:
            type: string
          sequence:
            type: integer
          day:
            type: string
          actor:
            type: string
          list:
            type: string
          correlation:
            type: string
          person:
            type: string
          at:
            type: float
          data:
            type: any
        indexes:
          - name: by-list
            partition:
              - list
            range:
              - at
          - name: by-correlation
            partition:
              - correlation
            range:
              - at
          - name: by-person
            partition:
              - person
            range:
              - at
          - name: by-actor
            partition:
              - actor
            range:
              - at
          - name: by-time
            range:
              - at
      - name: definition
        attributes:
          version:
            type: integer
          state:
            type: string
          trigger:
            type: string
          name:
            type: string
          data:
            type: any
        indexes:
          - name: by-state
            partition:
              - state
            range:
              - name
          - name: by-trigger
            partition:
              - trigger
            range:
              - name
      - name: subject
        attributes:
          version:
            type: integer
          turn:
            type: string
          data:
            type: any
        indexes:
          - name: by-turn
            range:
              - turn
      - name: delegation
        attributes:
          version:
            type: integer
          data:
            type: any
      - name: preference
        attributes:
          version:
            type: integer
          digestAt:
            type: float
          data:
            type: any
        indexes:
          - name: by-digest
            range:
              - digestAt
      - name: template
        attributes:
          version:
            type: integer
          data:
            type: any
      - name: lease
        attributes:
          version:
            type: integer
          data:
            type: any
      - name: request
        attributes:
          version:
            type: integer
          data:
            type: any
      - name: link
        attributes:
          version:
            type: integer
          list:
            type: string
          since:
            type: float
          data:
            type: any
        indexes:
          - name: by-list
            partition:
              - list
            range:
              - since
      - name: assignment
        attributes:
          version:
            type: integer
          state:
            type: string
          pool:
            type: string
          person:
            type: string
          space:
            type: string
          since:
            type: float
          dueAt:
            type: float
          owedSince:
            type: float
          data:
            type: any
        indexes:
          - name: by-pool
            partition:
              - pool
              - state
            range:
              - since
          - name: by-person
            partition:
              - person
              - state
            range:
              - since
          - name: by-space
            partition:
              - space
              - state
            range:
              - since
          - name: by-state
            partition:
              - state
            range:
              - since
          - name: by-due
            range:
              - dueAt
          - name: by-owed
            range:
              - owedSince
      - name: worker
        attributes:
          version:
            type: integer
          data:
            type: any
      - name: pool
        attributes:
          version:
            type: integer
          state:
            type: string
          name:
            type: string
          data:
            type: any
      - name: schedule
        attributes:
          version:
            type: integer
          dueAt:
            type: float
          owedSince:
            type: float
          data:
            type: any
        indexes:
          - name: by-due
            range:
              - dueAt
          - name: by-owed
            range:
              - owedSince
      - name: metric
        attributes:
          version:
            type: integer
          list:
            type: string
          at:
            type: float
          data:
            type: any
        indexes:
          - name: by-list
            partition:
              - list
            range:
              - at
      - name: routing-table
        attributes:
          version:
            type: integer
          state:
            type: string
          space:
            type: string
          savedAt:
            type: float
          data:
            type: any

modules:
  jira:issuePanel:
    - key: approval-panel
      title: Approvals and routing
      resource: app
      icon: resource:app;icon.svg
      resolver:
        function: user-resolver
  # Issue panels show only where they were added; this is on every work item.
  jira:issueContext:
    - key: approval-context
      title: Approvals and routing
      label: Approvals and routing
      icon: resource:app;icon.svg
      resource: app
      resolver:
        function: user-resolver
      dynamicProperties:
        function: approval-status
  # One page in the sidebar of Jira's settings, and two that open from the list of installed apps.
  jira:adminPage:
    - key: administration
      title: Baton
      resource: app
      icon: resource:app;icon.svg
      resolver:
        function: admin-resolver
      layout: blank
      sections:
        - pages:
            - { title: Get started, route: get-started }
            - { title: Health, route: health }
            - { title: History and audit, route: history }
            - { title: People, route: people }
        - header: Configure
          pages:
            - { title: Approval definitions, route: approvals }
            - { title: Routing rules, route: routing }
            - { title: Message templates, route: templates }
            - { title: Slack and email, route: slack }
        - header: Advanced
          pages:
            - { title: API and webhooks, route: automation }
            - { title: Site settings, route: changes }
    - key: get-started
      title: Set up Baton
      resource: app
      icon: resource:app;icon.svg
      useAsGetStarted: true
      layout: blank
      resolver:
        function: admin-resolver
    - key: settings
      title: Baton
      resource: app
      icon: resource:app;icon.svg
      useAsConfig: true
      layout: blank
      resolver:
        function: admin-resolver
  jira:globalPage:
    - key: my-approvals
      title: Baton
      resource: app
      icon: resource:app;icon.svg
      layout: blank
      resolver:
        function: user-resolver
      pages:
        - { title: My work, route: approvals }
        - { title: All approvals, route: all }
        - { title: Team load, route: load }
        - { title: Pools, route: pools }
        - { title: My settings, route: settings }
  jira:projectSettingsPage:
    - key: space-routing
      title: Baton
      resource: app
      icon: resource:app;icon.svg
      layout: blank
      resolver:
        function: user-resolver
      pages:
        - { title: Approval definitions, route: definitions }
        - { title: Routing rules, route: routing }
  # The condition is on a property of the app, because the portal's context may lack the work item.
  jiraServiceManagement:portalRequestDetail:
    - key: portal-request
      title: Approvals
      resource: app
      resolver:
        function: portal-resolver
      unlicensedAccess: [ customer, unlicensed ]
      displayConditions:
        entityPropertyEqualTo:
          {
            entity: app,
            propertyKey: baton-portal,
            objectName: isShown,
            value: 'true'
          }
  confluence:contentBylineItem:
    - key: approval-byline
      title: Approvals
      tooltip: Approvals of this page
      # Not a content property, which Baton can't update on a page that it may not edit.
      dynamicProperties:
        function: byline-title
      resource: app
      icon: resource:app;icon.svg
      viewportContainer: modal
      resolver:
        function: user-resolver
  # Confluence has no `pages` or `layout`, so Baton draws its own links. Messages link to this route.
  confluence:globalPage:
    - key: wiki-approvals
      title: Baton
      route: approvals
      resource: app
      icon: resource:app;icon.svg
      resolver:
        function: user-resolver
  confluence:spacePage:
    - key: space-approvals
      title: Approvals
      route: approvals
      resource: app
      icon: resource:app;icon.svg
      resolver:
        function: user-resolver
  confluence:spaceSettings:
    - key: space-definitions
      title: Approval definitions
      route: definitions
      resource: app
      resolver:
        function: user-resolver
  # Confluence indexes only property keys of letters, digits, and underscores, and no validator checks that.
  confluence:contentProperty:
    - key: page-state
      propertyKey: baton_approval
      values:
        - path: state
          type: string
          searchAlias: batonPageState
          uiSupport: { name: Approval, valueType: string }
  # Fingerprints ignore this macro by its key. Guests and anonymous readers get the state, but no names.
  macro:
    - key: sign-offs
      title: Approvals
      description: Shows whether this page is approved, and by whom.
      resource: app
      icon: resource:app;icon.svg
      resolver:
        function: user-resolver
      adfExport:
        function: export-macro
      unlicensedAccess: [ unlicensed, anonymous ]
  # Lets a transition happen only while the chosen approval is approved.
  jira:workflowValidator:
    - key: approval-gate
      name: Approved in Baton
      description: The work item’s newest approval by the chosen definition is
        approved, and not outdated.
      function: gate-check
      projectTypes:
        - company-managed
        - team-managed
      # Without a saved text, Jira shows the description above.
      configurationDescription:
        expression: config['description']
      resolver:
        function: admin-resolver
      create:
        resource: app
      edit:
        resource: app
      view:
        resource: app
    # Jira shows an edited summary only to expressions, and a rule has either an expression or a function.
    - key: summary-unchanged
      name: Summary unchanged
      description: Add this beside “Approved in Baton” if the transition’s screen has
        the Summary field.
      expression: issue.summary == originalIssue.summary
      errorMessage: The summary is part of the approval, so it can’t change in this
        transition. Undo your edit, then try again.
      projectTypes:
        - company-managed
        - team-managed
  # Keys are unique across all modules, and the property below has `approval-state`.
  jira:customField:
    - key: approval-state-field
      name: Baton approval
      description: Where the work item’s approval stands. Only Baton sets it.
      type: string
      readOnly: true
  jira:entityProperty:
    - key: approval-state
      entityType: issue
      propertyKey: baton-approval
      values:
        - { path: state, type: string, searchAlias: batonState }
        - { path: definition, type: string, searchAlias: batonDefinition }
        - { path: states, type: string, searchAlias: batonStates }
        - { path: definitions, type: string, searchAlias: batonDefinitions }
        - { path: approved, type: string, searchAlias: batonApproved }
        - { path: openApprovers, type: user, searchAlias: batonOpenApprover }
    - key: assignment-state
      entityType: issue
      propertyKey: baton-assignment
      values:
        - { path: state, type: string, searchAlias: batonWork }
        - { path: pool, type: string, searchAlias: batonPool }
        - { path: offeredTo, type: user, searchAlias: batonOfferedTo }
  automation:actionProvider:
    - key: approval-actions
      actions:
        - start-approval
        - cancel-approval
        - read-approval
        - route-work-item
  action:
    - key: start-approval
      name: Start an approval
      function: action-start
      actionVerb: CREATE
      resolver:
        function: admin-resolver
      config:
        resource: app
      outputs:
        approvalId:
          type: string
          nullable: false
          description: The id of the approval.
        state:
          type: string
          nullable: false
          description: The state, which is pending, approved, rejected, expired or
            cancelled.
        definition:
          type: string
          nullable: false
          description: The name of the approval definition.
        holds:
          type: boolean
          nullable: false
          description: Whether the approval is approved, final, valid, not outdated and
            not overruled.
        verdict:
          type: string
          nullable: false
          description: What all approvals of the subject by this definition mean together,
            such as approved or rejected.
        outdated:
          type: boolean
          nullable: false
          description: Whether the approval is outdated by a change, no longer valid, or
            overruled.
        changed:
          type: boolean
          nullable: false
          description: Whether the content has changed since it was decided on.
        byRule:
          type: boolean
          nullable: false
          description: Whether the definition's rule approved it, so that no one decided.
      outputContext:
        entityName: approval
        outputType: OBJECT
        outputDomain: baton
      description: Starts an approval by a definition of Baton on a work item or a page.
      inputs:
        definition:
          title: Approval definition
          type: string
          required: true
          description: The name or the id of the definition.
        workItemKey:
          title: Work item key
          type: string
          required: false
          description: The work item to be approved, such as {{issue.key}}.
        pageId:
          title: Page id
          type: string
          required: false
          description: The page to be approved, instead of a work item.
        requester:
          title: Requester
          type: string
          required: false
          description: The account id of the person in whose name it is started; without
            it, the owner of the connection.
        requestId:
          title: Request id
          type: string
          required: false
          description: The same id starts nothing a second time.
        note:
          title: Note
          type: string
          required: false
          description: A note to the approvers.
    - key: cancel-approval
      name: Cancel an approval
      function: action-cancel
      actionVerb: UPDATE
      resolver:
        function: admin-resolver
      config:
        resource: app
      outputs:
        approvalId:
          type: string
          nullable: false
          description: The id of the approval.
        state:
          type: string
          nullable: false
          description: The state, which is pending, approved, rejected, expired or
            cancelled.
        definition:
          type: string
          nullable: false
          description: The name of the approval definition.
        holds:
          type: boolean
          nullable: false
          description: Whether the approval is approved, final, valid, not outdated and
            not overruled.
        verdict:
          type: string
          nullable: false
          description: What all approvals of the subject by this definition mean together,
            such as approved or rejected.
        outdated:
          type: boolean
          nullable: false
          description: Whether the approval is outdated by a change, no longer valid, or
            overruled.
        changed:
          type: boolean
          nullable: false
          description: Whether the content has changed since it was decided on.
        byRule:
          type: boolean
          nullable: false
          description: Whether the definition's rule approved it, so that no one decided.
      outputContext:
        entityName: approval
        outputType: OBJECT
        outputDomain: baton
      description: Cancels an approval that is still open.
      inputs:
        approvalId:
          title: Approval id
          type: string
          required: true
          description: The id that starting or reading the approval answered.
        reason:
          title: Reason
          type: string
          required: false
          description: Why it is cancelled. The approvers and the requester read it.
    - key: read-approval
      name: Read an approval
      function: action-read
      actionVerb: GET
      resolver:
        function: admin-resolver
      config:
        resource: app
      outputs:
        approvalId:
          type: string
          nullable: false
          description: The id of the approval.
        state:
          type: string
          nullable: false
          description: The state, which is pending, approved, rejected, expired or
            cancelled.
        definition:
          type: string
          nullable: false
          description: The name of the approval definition.
        holds:
          type: boolean
          nullable: false
          description: Whether the approval is approved, final, valid, not outdated and
            not overruled.
        verdict:
          type: string
          nullable: false
          description: What all approvals of the subject by this definition mean together,
            such as approved or rejected.
        outdated:
          type: boolean
          nullable: false
          description: Whether the approval is outdated by a change, no longer valid, or
            overruled.
        changed:
          type: boolean
          nullable: false
          description: Whether the content has changed since it was decided on.
        byRule:
          type: boolean
          nullable: false
          description: Whether the definition's rule approved it, so that no one decided.
      outputContext:
        entityName: approval
        outputType: OBJECT
        outputDomain: baton
      description: Reads the state of an approval, by its id or by the work item or
        page that it runs on.
      inputs:
        approvalId:
          title: Approval id
          type: string
          required: false
          description: The id that starting the approval answered.
        workItemKey:
          title: Work item key
          type: string
          required: false
          description: The work item, where the id is not known.
        pageId:
          title: Page id
          type: string
          required: false
          description: The page, instead of a work item.
        definition:
          title: Approval definition
          type: string
          required: false
          description: The name or the id of the definition, where several approvals run.
    - key: route-work-item
      name: Route a work item
      function: action-route
      actionVerb: UPDATE
      resolver:
        function: admin-resolver
      config:
        resource: app
      outputs:
        assignmentId:
          type: string
          nullable: false
          description: The ID of the assignment, for the web API.
        state:
          type: string
          nullable: false
          description: The state of the assignment before Baton has chosen someone.
      outputContext:
        entityName: assignment
        outputType: OBJECT
        outputDomain: baton
      description: Finds an assignee with the routing rules of the work item's space,
        as Route again does.
      inputs:
        workItemKey:
          title: Work item key
          type: string
          required: true
          description: The work item to route, such as {{issue.key}}.
  webtrigger:
    - key: slack-interactions
      function: slack-interactivity
      urlFormat: v2
      response:
        type: dynamic
    - key: slack-commands
      function: slack-commanded
      urlFormat: v2
      response:
        type: dynamic
    - key: slack-events
      function: slack-event
      urlFormat: v2
      response:
        type: dynamic
    - key: slack-oauth
      function: slack-consented
      urlFormat: v2
      response:
        type: dynamic
    - key: external-approval
      function: external-page
      urlFormat: v2
      response:
        type: dynamic
    - key: approvals-api
      function: serve-api
      urlFormat: v2
      response:
        type: dynamic
  # No filters: Baton's own events show whom a write replaced, and open work is finished without a license.
  trigger:
    - key: work-item-events
      function: product-events
      events:
        - avi:jira:created:issue
        - avi:jira:updated:issue
        - avi:jira:deleted:issue
      # Shows without a call to Jira that a work item carries the property of another one.
      payload:
        include:
          propertyPaths:
            - "issue.properties['baton-approval'].approval"
            - "issue.properties['baton-approval'].environment"
    - key: work-item-file-events
      function: product-events
      events:
        - avi:jira:created:attachment
        - avi:jira:deleted:attachment
    - key: project-events
      function: product-events
      events:
        # Jira sends no event for the work items of a deleted project.
        - avi:jira:softdeleted:project
        - avi:jira:archived:project
        - avi:jira:unarchived:project
    - key: page-events
      function: product-events
      events:
        - avi:confluence:created:page
        - avi:confluence:updated:page
        # Live docs are created, edited for the first time and edited again under these names.
        - avi:confluence:initialized:page
        - avi:confluence:started:page
        - avi:confluence:snapshotted:page
        - avi:confluence:published:page
        # Baton may have missed edits while it could not see the page.
        - avi:confluence:permissions_updated:page
        - avi:confluence:moved:page
        - avi:confluence:copied:page
        - avi:confluence:archived:page
        - avi:confluence:unarchived:page
        - avi:confluence:restored:page
        - avi:confluence:trashed:page
        - avi:confluence:deleted:page
        # An upload changes what a page shows without an event for the page.
        - avi:confluence:created:attachment
        - avi:confluence:updated:attachment
        - avi:confluence:trashed:attachment
        - avi:confluence:restored:attachment
        - avi:confluence:added:label
        - avi:confluence:removed:label
        # Says whether the space is archived.
        - avi:confluence:updated:space:V2
  consumer:
    - key: commands-consumer
      queue: commands
      function: run-command
    - key: relay-consumer
      queue: relay
      function: run-relay
    - key: delivery-consumer
      queue: delivery
      function: run-delivery
    - key: daily-consumer
      queue: daily
      function: run-daily-task
  scheduledTrigger:
    - key: sweep
      function: run-sweep
      interval: fiveMinute
    - key: hourly
      function: run-hourly
      interval: hour
    - key: daily
      function: run-daily
      interval: day
  preUninstall:
    - key: uninstall
      function: pre-uninstall
  function:
    # More memory is more processor. People wait for the resolvers, and Slack for the next three. See docs/engineers/benchmark.md.
    - key: user-resolver
      handler: index.userResolver
      runtime:
        memoryMB: 512
    - key: admin-resolver
      handler: index.adminResolver
      runtime:
        memoryMB: 512
    - key: slack-interactivity
      handler: from-slack.slackInteractions
      runtime:
        memoryMB: 1024
    - key: slack-commanded
      handler: from-slack.slackCommands
      runtime:
        memoryMB: 1024
    - key: slack-event
      handler: from-slack.slackEvents
      runtime:
        memoryMB: 1024
    - key: portal-resolver
      handler: index.portalResolver
    - key: slack-consented
      handler: index.slackOauth
    - key: external-page
      handler: index.externalPage
      runtime:
        memoryMB: 512
    - key: serve-api
      handler: index.approvalsApi
    - key: approval-status
      handler: index.approvalStatus
    - key: byline-title
      handler: index.bylineTitle
    - key: export-macro
      handler: index.exportMacro
    - key: gate-check
      handler: index.approvalGate
    - key: action-start
      handler: index.startApprovalAction
    - key: action-cancel
      handler: index.cancelApprovalAction
    - key: action-read
      handler: index.readApprovalAction
    - key: action-route
      handler: index.routeWorkItemAction
    # A request or an answer passes through these three before its message is sent.
    - key: product-events
      handler: index.productEvents
      runtime:
        memoryMB: 1024
    - key: run-command
      handler: index.runCommand
      runtime:
        memoryMB: 1024
    - key: run-relay
      handler: index.runRelay
      runtime:
        memoryMB: 1024
    - key: run-delivery
      handler: index.runDelivery
    # Daily jobs go through all of a site's settings. The other functions keep 55 seconds, because claims last 60.
    - key: run-daily-task
      handler: index.runDailyTask
      timeoutSeconds: 600
      runtime:
        memoryMB: 1024
    - key: run-sweep
      handler: sweep.runSweep
    - key: run-hourly
      handler: index.runHourly
    - key: run-daily
      handler: index.runDaily
    - key: pre-uninstall
      handler: index.preUninstall

resources:
  - key: app
    path: static/app/dist

permissions:
  scopes:
    - storage:app
    - report:personal-data
    - read:jira-work
    - write:jira-work
    - read:jira-user
    - read:email-address:jira
    # Members of a group: the least that the group API takes.
    - read:group:jira
    - read:user:jira
    - read:avatar:jira
    # The property of the app that shows or hides the portal's section.
    - write:app-data:jira
    - read:page:confluence
    - write:page:confluence
    # The versions of the files that a page embeds.
    - read:attachment:confluence
    - read:comment:confluence
    - write:comment:confluence
    - read:space:confluence
    - read:confluence-content.summary
    # Events about labels.
    - read:confluence-space.summary
    # Who may see a page: Confluence's own check, or else the restrictions of the page and its parents.
    - read:confluence-content.permission
    - read:confluence-content.all
    - read:content.metadata:confluence
    # Names of people in the byline, which asks as the viewer, and who has a license.
    - read:confluence-user
    # The search for people in the byline, whose viewer may have no access to Jira, and for lost starts on pages.
    - read:content-details:confluence
    # Whether the site has space roles, and who holds them. They cost far fewer points than single permissions.
    - read:configuration:confluence
    - read:space.permission:confluence
    # Labels of pages.
    - write:confluence-content
  content:
    styles:
      - unsafe-inline
  external:
    # Administrators allow the hosts of their own webhooks.
    configurable:
      enabled: true
    # Pictures of Slack users, by which people see whom they are about to link.
    images:
      - address: '*.slack-edge.com'
    fetch:
      backend:
        - address: slack.com
        - address: hooks.slack.com
        # One of these, where an administrator has chosen it for mail to people without an account.
        - address: api.postmarkapp.com
        - address: api.sendgrid.com
        - address: api.eu.sendgrid.com
        - address: api.resend.com
