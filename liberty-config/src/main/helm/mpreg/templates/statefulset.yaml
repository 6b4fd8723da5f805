{{- include "mpreg.checks" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "mpreg.metadata" (list . "") | nindent 2 }}
spec:
  replicas: {{ int .Values.replicas }}
  serviceName: {{ include "mpreg.name" . }}-nodes
  # No pod is ready before most pods have met, so none may wait for another to start.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    # Without it, a deleted pod with a low number returns in the old revision.
    rollingUpdate: {partition: 0}
  minReadySeconds: 5
  selector:
    matchLabels:
      {{- include "mpreg.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "mpreg.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # A node reads the file only when it starts.
        mpreg.io/definitions: {{ sha256sum .Values.definitions | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      terminationGracePeriodSeconds: {{ add .Values.stop.waitSeconds .Values.stop.handOverSeconds }}
      automountServiceAccountToken: false
      # The variables of a Service named mpreg would look like keys of the node.
      enableServiceLinks: false
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- include "mpreg.placement" . | trim | nindent 6 }}
      containers:
        - name: mpreg
          image: {{ print .Values.image.repository ":" (default .Chart.AppVersion .Values.image.tag) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          terminationMessagePolicy: FallbackToLogsOnError
          ports:
            - name: mpreg
              containerPort: {{ include "mpreg.port" . }}
          envFrom:
            - configMapRef:
                name: {{ include "mpreg.name" . }}-seeds
          env:
            - name: MPREG_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MPREG_CLUSTER_URL
              value: {{ include "mpreg.fabricUrl" (list . "$(MPREG_NODE_ID)") }}
            {{- include "mpreg.environment" . | trim | nindent 12 }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          # Only readiness depends on other pods, and it restarts nothing.
          startupProbe:
            exec:
              command: [/opt/mpreg/container/probe, started]
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: {{ div (add .Values.startSeconds 4) 5 }}
          readinessProbe:
            exec:
              command: [/opt/mpreg/container/probe, ready]
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 2
          livenessProbe:
            exec:
              command: [/opt/mpreg/container/probe, live]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          # A pod is ready before its replicas have caught up. So the next one waits here, for a limited time.
          lifecycle:
            preStop:
              exec:
                command: [/opt/mpreg/container/before-stop, {{ int .Values.stop.waitSeconds | quote }}]
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.securityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: cluster
              mountPath: /etc/mpreg/cluster
              readOnly: true
            {{- if .Values.auth.enabled }}
            - name: users
              mountPath: /etc/mpreg/users
              readOnly: true
            {{- end }}
            {{- if .Values.tls.enabled }}
            - name: tls
              mountPath: /etc/mpreg/tls
              readOnly: true
            {{- end }}
            {{- if .Values.definitions }}
            - name: definitions
              mountPath: /etc/mpreg/definitions
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: cluster
          secret:
            secretName: {{ include "mpreg.clusterSecret" . | quote }}
            defaultMode: 288 # r--r-----
        {{- if .Values.auth.enabled }}
        - name: users
          secret:
            secretName: {{ include "mpreg.usersSecret" . | quote }}
            defaultMode: 288
        {{- end }}
        {{- if .Values.tls.enabled }}
        - name: tls
          secret:
            secretName: {{ include "mpreg.tlsSecret" . | quote }}
            defaultMode: 288
        {{- end }}
        {{- if .Values.definitions }}
        - name: definitions
          configMap:
            name: {{ include "mpreg.name" . }}-definitions
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
