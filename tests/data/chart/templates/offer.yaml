apiVersion: shop.example/v1
kind: Offer
metadata:
  name: {{ .Release.Name }}
spec:
  version: {{ .Values.version }}
