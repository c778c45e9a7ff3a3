# An application that locks: two instances of the sample.
apiVersion: v1
kind: Service
metadata:
  name: sample
  labels:
    app.kubernetes.io/name: sample
spec:
  selector:
    app.kubernetes.io/name: sample
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: sample
  labels:
    app.kubernetes.io/name: sample
spec:
  replicas: 2
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: sample
  template:
    metadata:
      labels:
        app.kubernetes.io/name: sample
    spec:
      automountServiceAccountToken: false
      # Longer than the phases of the shutdown, in which work under a lock ends and roles are given back
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: sample
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: sample
          image: quorum-lock/sample:1.0.0-SNAPSHOT
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: LOCK_NODES
              value: redis://redis-1:6379,redis://redis-2:6379,redis://redis-3:6379
            - name: LOCK_USERNAME
              value: lock
            - name: LOCK_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: lock-node
                  key: password
            - name: LOCK_INSTANCEID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: LOCK_LEASETIME
              value: 30s
            # The sample listens on the loopback interface only, and lets anybody there move its roles
            - name: SERVER_ADDRESS
              value: 0.0.0.0
            - name: MANAGEMENT_ENDPOINT_LEADERSHIP_ACCESS
              value: read-only
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 5
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 768Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: sample
  labels:
    app.kubernetes.io/name: sample
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: sample
